/**
 * Schedules inference jobs onto Runners, without Kubernetes or a ledger. Start at {@code
 * JobScheduler}. All state is in memory: the embedding program stores the jobs and submits them
 * again after a restart.
 */
package network.mandala.scheduler;
