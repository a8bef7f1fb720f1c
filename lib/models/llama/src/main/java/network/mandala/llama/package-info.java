/** Runs llama.cpp's llama-server as a supervised child process. Start at {@code LlamaServer}. */
package network.mandala.llama;
