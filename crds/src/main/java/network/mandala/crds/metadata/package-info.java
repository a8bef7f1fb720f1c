/**
 * The catalog of Mandala's labels and annotations. Other Java code takes its keys from here, except
 * in lib/deploy/plan and the tool that builds the images, which do not depend on crds.
 *
 * <p>Each constant has a comment that says what it means, and a {@link Key}. Both become
 * docs/reference/labels.md. A key that ends in a hyphen or a slash is a prefix.
 */
package network.mandala.crds.metadata;
