/**
 * These classes open an installation's ledger with the rights of a kubeconfig, so that the tenant
 * service can run inside the command line.
 */
package network.mandala.tenant.kubeconfig;
