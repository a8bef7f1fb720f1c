/** Every module with commands uses these types to join the command line, answer and fail. */
package network.mandala.terminal;
