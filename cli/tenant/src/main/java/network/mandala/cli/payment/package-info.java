/** A customer's payments: top-ups by address, wallet or Lightning, and transfers. */
package network.mandala.cli.payment;
