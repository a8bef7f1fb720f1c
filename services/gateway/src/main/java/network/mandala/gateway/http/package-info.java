/** The gateway's requests and replies, and their mapping to the shared HTTP server. */
package network.mandala.gateway.http;
