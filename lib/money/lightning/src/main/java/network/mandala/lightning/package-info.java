/** Receives Lightning payments through LND's REST API. All amounts are Bitcoin's, never BSV's. */
package network.mandala.lightning;
