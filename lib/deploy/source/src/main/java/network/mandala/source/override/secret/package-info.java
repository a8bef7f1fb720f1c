/**
 * Decides on every push which secrets are generated or asked for, and finds those that no variable
 * can replace.
 */
package network.mandala.source.override.secret;
