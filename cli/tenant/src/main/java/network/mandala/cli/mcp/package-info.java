/** The catalog as tools of the Model Context Protocol. */
package network.mandala.cli.mcp;
