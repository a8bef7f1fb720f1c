/** Paid calls of agents, as the access proxy asks for them: by API key, and by BRC-105. */
package network.mandala.bridge.call;
