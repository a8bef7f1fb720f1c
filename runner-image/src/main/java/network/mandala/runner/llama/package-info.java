/** The llama.cpp backend, which passes calls on to llama-server. */
package network.mandala.runner.llama;
