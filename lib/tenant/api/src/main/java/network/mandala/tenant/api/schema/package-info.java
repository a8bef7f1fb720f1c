/** Annotations that say which members of a request or a reply are needed, and what they may be. */
package network.mandala.tenant.api.schema;
