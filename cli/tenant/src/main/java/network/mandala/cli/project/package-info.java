/** {@code mandala project}: creates, shows and deletes projects. */
package network.mandala.cli.project;
