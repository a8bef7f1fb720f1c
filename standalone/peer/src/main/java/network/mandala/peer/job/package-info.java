/** Admits, queues, runs and remembers a peer's jobs. Start at {@code LocalExecutor}. */
package network.mandala.peer.job;
