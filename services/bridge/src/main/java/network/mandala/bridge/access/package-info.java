/** What the access proxy asks the bridge: its listener, and who is a member of a project. */
package network.mandala.bridge.access;
