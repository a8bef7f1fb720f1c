/** Runners as the job scheduler sees them. Its users depend on {@code mandala-scheduler} too. */
package network.mandala.kubernetes.runner;
