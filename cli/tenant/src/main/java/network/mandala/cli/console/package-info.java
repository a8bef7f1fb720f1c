/** Commands share these options, converters, tables and failure reports. */
package network.mandala.cli.console;
