/** How much of a balance was granted and not paid for, computed from the journal. */
package network.mandala.ledger.grant;
