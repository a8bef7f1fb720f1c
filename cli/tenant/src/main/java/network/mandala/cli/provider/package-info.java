/** The providers that announce themselves on the network, and what agents would cost there. */
package network.mandala.cli.provider;
