/** Turns Agents into the agents of an archive, and back. Pure. */
package network.mandala.tenant.service.portable;
