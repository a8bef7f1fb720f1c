/** Rate limits. */
package network.mandala.bridge.limit;
