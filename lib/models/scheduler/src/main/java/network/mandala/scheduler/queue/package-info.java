/** The order of pending jobs: fair shares between projects, priority and aging within one. */
package network.mandala.scheduler.queue;
