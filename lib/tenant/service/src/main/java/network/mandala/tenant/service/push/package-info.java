/** Decides an Agent's spec from a push and the pushes before it. Pure. */
package network.mandala.tenant.service.push;
