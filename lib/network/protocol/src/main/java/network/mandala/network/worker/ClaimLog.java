package network.mandala.network.worker;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.network.job.JobKey;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.MessageReader;
import network.mandala.network.message.Receipt;
import network.mandala.p2p.PeerId;

/**
 * The claims and receipts that were heard lately. They may arrive before their offer. Thread-safe.
 */
final class ClaimLog {
  private static final int MAX_CLAIMS_PER_JOB = 8;
  private static final int MAX_CHARACTERS = 16 << 20;
  private static final int ENTRY_OVERHEAD = 500;

  private record Completion(String jobId, PeerId executor) {}

  private final Cache<String, List<JobClaim>> claims =
      Caffeine.newBuilder()
          .maximumWeight(MAX_CHARACTERS)
          .<String, List<JobClaim>>weigher(
              (_, list) -> ENTRY_OVERHEAD * list.size() + list.toString().length())
          .expireAfterWrite(MessageReader.MAX_AGE)
          .build();
  private final Cache<Completion, Boolean> completions =
      Caffeine.newBuilder().maximumSize(20_000).expireAfterWrite(MessageReader.MAX_AGE).build();

  /** Keeps the claims with the lowest ranks. */
  void add(JobClaim claim) {
    claims
        .asMap()
        .merge(
            claim.jobId(),
            List.of(claim),
            (known, _) ->
                Stream.concat(
                        known.stream().filter(it -> !it.author().equals(claim.author())),
                        Stream.of(claim))
                    .sorted(Comparator.comparing(JobClaim::rank))
                    .limit(MAX_CLAIMS_PER_JOB)
                    .toList());
  }

  void add(Receipt receipt) {
    if (receipt.isCompleted()) {
      completions.put(new Completion(receipt.jobId(), receipt.author()), true);
    }
  }

  /** Lowest rank first. */
  List<JobClaim> ranking(JobKey job) {
    return claims.asMap().getOrDefault(job.jobId(), List.of()).stream()
        .filter(claim -> claim.isFor(job))
        .toList();
  }

  boolean isCompleted(JobClaim claim) {
    return completions.getIfPresent(new Completion(claim.jobId(), claim.author())) != null;
  }
}
