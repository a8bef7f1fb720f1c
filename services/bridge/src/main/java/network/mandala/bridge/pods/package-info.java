/** The pods of a project: status, logs and restarts. */
package network.mandala.bridge.pods;
