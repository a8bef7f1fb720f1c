/** Prices, token counts and load of Runners, shared by the gateway and the job scheduler. */
package network.mandala.inference;
