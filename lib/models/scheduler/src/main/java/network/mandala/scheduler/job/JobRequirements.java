package network.mandala.scheduler.job;

/**
 * What a job needs from a Runner.
 *
 * @param runner the name of a Runner in the same namespace; empty for any
 * @param promptBytes 0 if unknown until admission
 */
public record JobRequirements(
    String namespace,
    String model,
    String runner,
    String jobType,
    Hardware hardware,
    int maxTokens,
    int promptBytes) {}
