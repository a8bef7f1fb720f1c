/**
 * The HTTP server of all processes: Helidon, with limits on connections, sizes and slow clients.
 * Start at {@link network.mandala.runtime.http.HttpServer}.
 */
package network.mandala.runtime.http;
