/**
 * The endpoints of top-ups. The module {@code lib/money/wallet} checks and credits the payments.
 */
package network.mandala.bridge.payment;
