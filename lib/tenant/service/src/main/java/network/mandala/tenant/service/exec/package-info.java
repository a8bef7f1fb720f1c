/** Runs commands in agents' pods through the API server. */
package network.mandala.tenant.service.exec;
