/** What the machines of a mesh tell each other over libp2p, and which of them runs what. */
package network.mandala.mesh.fabric;
