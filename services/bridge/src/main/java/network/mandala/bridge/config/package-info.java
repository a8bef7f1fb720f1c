/** The bridge's configuration and mounted secrets. */
package network.mandala.bridge.config;
