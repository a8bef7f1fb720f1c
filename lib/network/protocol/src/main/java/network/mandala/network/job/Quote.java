package network.mandala.network.job;

/**
 * A provider's price for a job.
 *
 * @param satoshis the most that the job will cost
 */
public record Quote(long satoshis, Terms terms) {}
