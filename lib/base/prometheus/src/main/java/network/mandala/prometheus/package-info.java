/** A streaming client for the Prometheus HTTP API that validates and bounds every response. */
package network.mandala.prometheus;
