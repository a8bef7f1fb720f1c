/** A peer's GGUF file, and the llama-server that runs it. */
package network.mandala.peer.model;
