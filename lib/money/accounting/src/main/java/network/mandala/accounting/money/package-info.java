/**
 * Money has an amount, a network, an address and a reason to move. Its arithmetic fails rather than
 * wraps.
 */
package network.mandala.accounting.money;
