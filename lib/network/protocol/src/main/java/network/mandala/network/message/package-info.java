/** The gossip messages: their topics, schemas, signatures and contents. No I/O. */
package network.mandala.network.message;
