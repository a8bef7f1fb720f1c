/** The OpenAI-compatible API under {@code /v1}, authenticated with a project's API key. */
package network.mandala.gateway.openai;
