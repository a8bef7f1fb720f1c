/** Requests to one peer over an encrypted stream: version negotiation and queries. */
package network.mandala.network.query;
