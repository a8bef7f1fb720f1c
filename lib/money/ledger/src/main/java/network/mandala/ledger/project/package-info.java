/** The projects in the ledger, with their contacts and alert thresholds. */
package network.mandala.ledger.project;
