/** The gateway's configuration and secrets. */
package network.mandala.gateway.config;
