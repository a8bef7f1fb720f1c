/** The proxy of a mesh: {@code /<app>/rest} reaches an instance here or on another machine. */
package network.mandala.mesh.edge;
