/**
 * The catalog of Mandala's labels and annotations. No other Java code spells a key.
 *
 * <p>Each constant has a comment that says what it means, and a {@link Key}. Both become
 * docs/reference/labels.md. A key that ends in a hyphen or a slash is a prefix.
 */
package network.mandala.crds.metadata;
