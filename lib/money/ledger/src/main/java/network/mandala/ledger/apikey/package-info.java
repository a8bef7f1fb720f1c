/** Keys by which programs call models, or pay agents, at a project's expense. */
package network.mandala.ledger.apikey;
