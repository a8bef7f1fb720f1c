/**
 * Replaces the keys of an installation. A rotation is a list of steps; each writes the key's Secret
 * once and restarts what reads it. The Secret records the step, so an interrupted one continues.
 */
package network.mandala.admin.rotation;
