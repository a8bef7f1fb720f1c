/** JSON and HTTP clients, configured once for all programs. Depends only on Jackson. */
package network.mandala.http;
