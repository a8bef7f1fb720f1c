/** What tenants do with Agents and their data, the same way for the CLI and the bridge. */
package network.mandala.kubernetes.agent;
