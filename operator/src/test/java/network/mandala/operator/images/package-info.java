/** Compares the local cluster's stand-ins with the public images that the chart names. */
package network.mandala.operator.images;
