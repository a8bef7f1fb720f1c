/** Tokens for CI and assistants. */
package network.mandala.cli.token;
