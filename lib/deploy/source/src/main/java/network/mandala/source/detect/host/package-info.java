/** What the files of other hosts and a Procfile say about a program. */
package network.mandala.source.detect.host;
