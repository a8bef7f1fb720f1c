/** Reads the settings of a published image: its ports, volumes and user. */
package network.mandala.registry.image;
