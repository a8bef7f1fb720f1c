/** The Anthropic-compatible format of {@code /v1/messages}. */
package network.mandala.gateway.anthropic;
