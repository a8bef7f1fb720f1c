/**
 * The second stage, which applies options and the plan file, and derives databases, builds and
 * volumes from the result. {@code Overrides} has the order of its steps.
 */
package network.mandala.source.override;
