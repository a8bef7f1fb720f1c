/**
 * Payments to each project's own address. An index says where to look; only a transaction's bytes,
 * its proof and another party's block header lead to a credit.
 */
package network.mandala.bridge.deposit;
