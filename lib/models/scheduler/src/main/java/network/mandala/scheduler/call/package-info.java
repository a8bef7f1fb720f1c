/** One attempt to run an admitted job on a Runner. */
package network.mandala.scheduler.call;
