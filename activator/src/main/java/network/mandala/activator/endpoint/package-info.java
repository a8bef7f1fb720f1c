/** The pods behind a Service, as its EndpointSlices tell them. */
package network.mandala.activator.endpoint;
