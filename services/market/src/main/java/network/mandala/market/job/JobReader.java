package network.mandala.market.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.InferenceJobCondition;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.crds.job.InferenceJobStatus;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Usage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads an InferenceJob and its Secrets as a job of the network. It reports work only if the
 * operator signed for it, a shared Runner did it, and the prompt is the payer's.
 */
record JobReader(JobStore store, Set<String> sharedProjects) {
  private static final Logger log = LoggerFactory.getLogger(JobReader.class);
  private static final String UNVERIFIED =
      "The job was changed at the provider, so its result has no receipt.";

  TrackedJob read(TrackedJob before, InferenceJob resource) {
    var order = before.order();
    var status = Objects.requireNonNullElseGet(resource.getStatus(), InferenceJobStatus::empty);
    var state = state(status);
    var windows = before.windows();
    Usage usage = null;
    String error = state == JobState.FAILED || state == JobState.TIMEOUT ? error(status) : null;
    if (status.receipt() != null && (state.isFinished() || order.request().session() != null)) {
      var firstPage = store.entries(order, page(order, 1));
      windows = windows(before, resource, firstPage);
      if (state.isFinished()) {
        usage =
            Receipts.verify(firstPage.get("receipt.json"), resource, 0)
                .filter(receipt -> isShared(receipt) && store.hasOriginalPrompt(order))
                .map(Receipts.Verified::usage)
                .orElse(null);
        if (usage == null) {
          log.warn("Job {} of Project {}: {}", order.jobName(), order.project(), UNVERIFIED);
          state = JobState.FAILED;
          error = UNVERIFIED;
        }
      }
    }
    var job =
        new Job(
            order.request(),
            order.terms(),
            state,
            order.submittedAt(),
            time(status.startedAt()),
            time(status.completedAt()),
            windows.stream().map(Receipts.Verified::usage).toList(),
            usage,
            error,
            resource.getMetadata().getAnnotations().containsKey(ResourceAnnotations.PUBLISHED));
    return new TrackedJob(order, resource.getMetadata().getResourceVersion(), windows, job);
  }

  /** Empty if the Secret does not hold what the receipts state. */
  Optional<String> output(TrackedJob tracked) {
    var order = tracked.order();
    var output =
        store.entries(order, order.jobName() + "-output").getOrDefault("output", new byte[0]);
    var usage = tracked.job().usage();
    return usage == null
        ? Receipts.covered(output, tracked.windows())
        : Receipts.whole(output, usage.outputsHash());
  }

  /** Adds the windows after the known ones, up to the first that is missing or not verified. */
  private List<Receipts.Verified> windows(
      TrackedJob before, InferenceJob resource, Map<String, byte[]> firstPage) {
    var order = before.order();
    var windows = new ArrayList<>(before.windows());
    var entries = firstPage;
    for (int page = 1; entries.keySet().stream().anyMatch(key -> key.startsWith("receipt-")); ) {
      for (var next = next(entries, resource, windows.size());
          next.isPresent();
          next = next(entries, resource, windows.size())) {
        windows.add(next.get());
      }
      entries = isFull(entries) ? store.entries(order, page(order, ++page)) : Map.of();
    }
    return windows.size() == before.windows().size() || store.hasOriginalPrompt(order)
        ? List.copyOf(windows)
        : before.windows();
  }

  private Optional<Receipts.Verified> next(
      Map<String, byte[]> entries, InferenceJob resource, int known) {
    var json = entries.get("receipt-%05d.json".formatted(known + 1));
    return Receipts.verify(json, resource, known + 1).filter(this::isShared);
  }

  /** The operator begins another Secret at 1 MB; only then is it worth asking for one. */
  private static boolean isFull(Map<String, byte[]> entries) {
    return entries.values().stream().mapToInt(json -> json.length).sum() > 900_000;
  }

  private static String page(Order order, int number) {
    return order.jobName() + "-receipt" + (number == 1 ? "" : "-" + number);
  }

  private boolean isShared(Receipts.Verified receipt) {
    return Namespaces.projectOf(receipt.runner().replaceFirst("/.*", ""))
        .filter(sharedProjects::contains)
        .isPresent();
  }

  private static JobState state(InferenceJobStatus status) {
    return switch (status.phase()) {
      case null -> JobState.PENDING;
      case PENDING -> JobState.PENDING;
      case RUNNING -> JobState.RUNNING;
      case COMPLETED -> JobState.COMPLETED;
      case FAILED -> JobState.FAILED;
      case TIMED_OUT -> JobState.TIMEOUT;
      case CANCELLED -> JobState.CANCELLED;
    };
  }

  /** The reason's general words: the condition's message names things inside the cluster. */
  private static String error(InferenceJobStatus status) {
    return StatusConditions.find(status.conditions(), InferenceJobCondition.READY.word())
        .flatMap(ready -> ConditionReason.parse(InferenceJobReason.class, ready.getReason()))
        .map(InferenceJobReason::cause)
        .orElse("The job failed.");
  }

  private static Instant time(String text) {
    return text == null ? null : Instant.parse(text);
  }
}
