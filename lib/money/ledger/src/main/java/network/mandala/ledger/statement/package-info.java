/** Money over time, from live rows and the totals of archives: statements and balance history. */
package network.mandala.ledger.statement;
