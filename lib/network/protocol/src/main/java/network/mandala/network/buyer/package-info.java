/** The payer's side: offers a job, chooses a claim, fetches the result and checks its receipt. */
package network.mandala.network.buyer;
