/** The open network: peers that find each other, offer jobs, do them and prove it. */
package network.mandala.network;
