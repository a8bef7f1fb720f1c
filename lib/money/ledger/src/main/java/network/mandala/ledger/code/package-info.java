/** Invitations and vouchers: codes that the provider hands out, each for one use. */
package network.mandala.ledger.code;
