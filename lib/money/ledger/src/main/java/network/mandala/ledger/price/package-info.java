/** The ledger stores every published price list. */
package network.mandala.ledger.price;
