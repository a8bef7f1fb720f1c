/** Real hosts and networks between them, also for the tests of other modules. */
package network.mandala.p2p.testing;
