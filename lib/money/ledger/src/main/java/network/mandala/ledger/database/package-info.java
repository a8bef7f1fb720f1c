/** MySQL access: connections, migrations, transactions and row claims. */
package network.mandala.ledger.database;
