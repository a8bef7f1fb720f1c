/** The served models and the slots to run them. */
package network.mandala.gateway.pool;
