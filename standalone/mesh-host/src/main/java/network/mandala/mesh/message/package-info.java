/** The Plan, Budget and Endpoint messages, and the folder from which a mesh reads them. */
package network.mandala.mesh.message;
