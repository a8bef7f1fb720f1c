/** Writes to Agents that keep their data, and brings removed data back. */
package network.mandala.tenant.service.data;
