/** These commands show a project's money and verify its charges. */
package network.mandala.cli.ledger;
