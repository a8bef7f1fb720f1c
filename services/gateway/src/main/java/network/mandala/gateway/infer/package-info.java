/** The signed fed-ai API: {@code /infer} and {@code /infer/stream}. */
package network.mandala.gateway.infer;
