/** Reserves and charges funds around a call, for all APIs. */
package network.mandala.gateway.charging;
