/** What the fuzz targets of all modules share. */
package network.mandala.fuzz;
