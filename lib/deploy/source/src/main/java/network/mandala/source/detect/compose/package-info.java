/** Reads Compose files, and the docker run commands and Compose blocks of documents. */
package network.mandala.source.detect.compose;
