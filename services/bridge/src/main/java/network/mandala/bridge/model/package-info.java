/** Lists models and calls them through the gateway, for callers without an API key. */
package network.mandala.bridge.model;
