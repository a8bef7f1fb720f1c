/** {@code mandala mesh}: the commands of the Mycelium mesh, which runs spores without a cluster. */
package network.mandala.mesh;
