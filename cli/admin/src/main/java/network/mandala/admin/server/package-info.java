/**
 * One Linux machine as a provider: Kubernetes, certificates and Mandala, kept running by systemd.
 */
package network.mandala.admin.server;
