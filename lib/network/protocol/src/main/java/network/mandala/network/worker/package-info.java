/** The provider's side: announces, claims offers, answers queries and publishes receipts. */
package network.mandala.network.worker;
