package network.mandala.network.job;

import java.time.Instant;

/**
 * What a receipt states about a job, or about one window of a session.
 *
 * @param outputsHash SHA-256 of that output in UTF-8, in hexadecimal
 * @param paymentProof the ledger's reference; null without a ledger
 */
public record Usage(
    String outputsHash,
    long inputTokens,
    long outputTokens,
    long satoshis,
    Instant startedAt,
    Instant completedAt,
    String paymentProof) {}
