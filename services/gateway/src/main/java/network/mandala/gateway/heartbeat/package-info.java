/** Heartbeats that register the gateway with a fed-ai router. */
package network.mandala.gateway.heartbeat;
