/**
 * The stage that applies what a person has stated, derives what follows, and plans the secrets.
 * {@code Overrides} has the order of its steps.
 */
package network.mandala.source.override;
