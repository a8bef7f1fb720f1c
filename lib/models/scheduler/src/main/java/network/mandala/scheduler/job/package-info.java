/** The values that the scheduler exchanges with the program that embeds it. */
package network.mandala.scheduler.job;
