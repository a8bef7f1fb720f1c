/** The console's host and files, and the links, passkeys and sessions by which browsers sign in. */
package network.mandala.bridge.console;
