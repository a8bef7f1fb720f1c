/** Lightning invoices and receipts for clients that pay the provider directly. */
package network.mandala.gateway.payment;
