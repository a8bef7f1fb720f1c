/** The audit log of API calls that change something. */
package network.mandala.bridge.audit;
