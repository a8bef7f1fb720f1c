/** The machine's memory and processor load, and whether it allows another job. */
package network.mandala.peer.load;
