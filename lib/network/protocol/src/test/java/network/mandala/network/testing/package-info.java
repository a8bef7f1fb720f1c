/** What each program that sells on the network must do with peers on js-libp2p. */
package network.mandala.network.testing;
