/** The protocol against software that we did not write: js-libp2p and ajv. */
package network.mandala.network.interop;
