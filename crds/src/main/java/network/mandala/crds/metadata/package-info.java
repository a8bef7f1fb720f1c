/** The catalog of labels and annotations. */
package network.mandala.crds.metadata;
