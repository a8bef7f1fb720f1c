/** The command line and the peer store here when they saw each provider. */
package network.mandala.sightings;
