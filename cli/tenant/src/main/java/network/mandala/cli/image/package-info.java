/** The provider's own images, on their way into the registry of the provider. */
package network.mandala.cli.image;
