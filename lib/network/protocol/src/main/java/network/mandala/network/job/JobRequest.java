package network.mandala.network.job;

import java.time.Instant;
import java.util.List;

/**
 * What a payer asks for, without the prompt.
 *
 * @param maxSatoshis the offer's reward, rounded down; once claimed, at most the claim's price
 * @param inputBytes the size of the prompt in UTF-8; before the prompt has come, the payer's word
 * @param session null for a batch job
 * @param deadline when the payer stops waiting; null if it did not say
 * @param signed whether the payer signed these terms and the deadline, so they cannot be replayed
 */
public record JobRequest(
    JobKey key,
    String model,
    long maxSatoshis,
    int inputBytes,
    int maxTokens,
    Requirements requirements,
    List<String> policyRefs,
    Session session,
    Instant deadline,
    boolean signed) {

  public static final int MAX_INPUT_BYTES = 512 * 1024;
  public static final int DEFAULT_MAX_TOKENS = 256;

  public JobRequest {
    policyRefs = List.copyOf(policyRefs);
  }

  public JobRequest withMaxSatoshis(long satoshis) {
    return new JobRequest(
        key,
        model,
        satoshis,
        inputBytes,
        maxTokens,
        requirements,
        policyRefs,
        session,
        deadline,
        signed);
  }

  public JobRequest withInputBytes(int bytes) {
    return new JobRequest(
        key,
        model,
        maxSatoshis,
        bytes,
        maxTokens,
        requirements,
        policyRefs,
        session,
        deadline,
        signed);
  }
}
