/** The signed manifest that describes the gateway to routers. */
package network.mandala.gateway.manifest;
