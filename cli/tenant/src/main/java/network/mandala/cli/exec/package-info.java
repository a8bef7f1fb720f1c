/** Joins the terminal of a person with a command that runs elsewhere. */
package network.mandala.cli.exec;
