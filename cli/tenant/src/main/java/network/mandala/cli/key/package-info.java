/** {@code mandala key}: keys by which programs call models at a project's expense. */
package network.mandala.cli.key;
