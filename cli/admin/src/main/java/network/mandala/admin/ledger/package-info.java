/** The provider's commands post, pay out and audit directly in the ledger. */
package network.mandala.admin.ledger;
