/** Reads and writes server-sent events, the {@code text/event-stream} format. */
package network.mandala.http.sse;
