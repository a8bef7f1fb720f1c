/** Who may call an agent and at which price, and what the access proxy asks the bridge. */
package network.mandala.access;
