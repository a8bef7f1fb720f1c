/** The event logs of projects and deployments. */
package network.mandala.bridge.log;
