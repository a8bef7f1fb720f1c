/** What the provider sees of the whole installation. */
package network.mandala.bridge.provider;
