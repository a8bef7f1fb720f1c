package network.mandala.scheduler.job;

import network.mandala.inference.client.CompletionRequest;
import network.mandala.inference.client.RunnerApiKey;

/**
 * A reserved slot, with the funds and the input to use it.
 *
 * @param hold the ID of the reserved funds; 0 if the job is free
 * @param progress of a session that resumes; the request already includes its output
 */
public record Admission(
    RunnerCandidate runner,
    long hold,
    long reservedSatoshis,
    CompletionRequest request,
    RunnerApiKey apiKey,
    Progress progress) {}
