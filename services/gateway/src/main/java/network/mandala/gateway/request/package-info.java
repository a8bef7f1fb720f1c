/** Requests, their rate limits and replay protection, and their errors. */
package network.mandala.gateway.request;
