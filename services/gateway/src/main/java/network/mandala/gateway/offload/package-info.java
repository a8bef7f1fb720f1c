/** Forwards signed calls to configured peers when all local slots are busy. */
package network.mandala.gateway.offload;
