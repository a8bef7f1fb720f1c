/** Errors that mean the same on every transport. */
package network.mandala.tenant.api.error;
