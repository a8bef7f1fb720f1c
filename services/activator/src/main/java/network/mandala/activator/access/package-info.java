/**
 * The access proxy: serves agents that are private, for members or have a price. It asks the bridge
 * who calls and whether they pay. One event loop runs all of it, so only the public types are
 * thread-safe.
 */
package network.mandala.activator.access;
