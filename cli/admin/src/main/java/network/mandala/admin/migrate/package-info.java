/**
 * {@code mandala migrate}: turns an older system's settings into chart values, and imports a
 * Mandala Node's database.
 */
package network.mandala.admin.migrate;
