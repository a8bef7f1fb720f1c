/** What a project may spend in a UTC day, and what it has spent. */
package network.mandala.ledger.limit;
