/** Helps a provider to choose prices. */
package network.mandala.cli.prices;
