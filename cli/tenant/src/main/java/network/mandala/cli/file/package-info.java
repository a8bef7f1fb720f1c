/** Permissions of the files that the command line writes, on every system that it runs on. */
package network.mandala.cli.file;
