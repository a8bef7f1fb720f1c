/** What the command line says about itself: help, usage errors, version and completion. */
package network.mandala.cli.help;
