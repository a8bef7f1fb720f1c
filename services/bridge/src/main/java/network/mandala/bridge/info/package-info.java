/** Public information about the installation, and its health. */
package network.mandala.bridge.info;
