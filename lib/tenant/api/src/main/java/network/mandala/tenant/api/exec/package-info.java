/** The streams of a command in a pod. */
package network.mandala.tenant.api.exec;
