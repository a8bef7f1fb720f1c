/** The bridge's metrics. */
package network.mandala.bridge.metric;
