/** The description of an exported application. It is a stored format, so it may only grow. */
package network.mandala.tenant.api.archive;
