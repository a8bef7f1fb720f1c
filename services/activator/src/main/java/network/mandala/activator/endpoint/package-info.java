/** The pods behind a Service, as its EndpointSlices tell them, and which one gets a request. */
package network.mandala.activator.endpoint;
