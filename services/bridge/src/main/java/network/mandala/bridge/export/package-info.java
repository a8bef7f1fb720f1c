/** Exports applications inside the bridge, for tenants who run no command line. */
package network.mandala.bridge.export;
