/** Helps a provider to choose prices. */
package network.mandala.admin.prices;
