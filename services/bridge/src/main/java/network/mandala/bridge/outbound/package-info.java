/** Calls to servers that callers name. */
package network.mandala.bridge.outbound;
