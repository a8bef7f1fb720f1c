/**
 * The proxy for spores: {@code /<app>/rest?q} reaches an instance of that Spore as {@code /rest?q}.
 * Instances come from the EndpointSlices of its Service, which selects the active color.
 */
package network.mandala.activator.edge;
