/** Chooses the file that describes an application, and reads those of other hosts. */
package network.mandala.source.detect.description;
