/** Isolates a spore from the machine's files and processes with bubblewrap. */
package network.mandala.mesh.sandbox;
