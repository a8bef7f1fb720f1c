/** {@code mandala backup}: copies an installation into a folder, and back into an empty one. */
package network.mandala.admin.backup;
