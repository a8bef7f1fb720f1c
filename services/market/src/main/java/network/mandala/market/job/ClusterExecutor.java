package network.mandala.market.job;

import static network.mandala.network.job.JobRefused.Reason.INVALID_JOB;
import static network.mandala.network.job.JobRefused.Reason.OVERLOADED;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.market.cluster.ClusterState;
import network.mandala.market.policy.Observed;
import network.mandala.market.policy.Policy;
import network.mandala.market.policy.StoredJob;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.OutputPage;
import network.mandala.network.job.Quote;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the network's jobs as InferenceJobs. They are its only storage: a new process learns all it
 * needs from the first {@link #update}. Thread-safe, but one thread calls {@code update}.
 */
public final class ClusterExecutor implements JobExecutor {
  private static final Logger log = LoggerFactory.getLogger(ClusterExecutor.class);
  private static final int CACHED_CHARACTERS = 8 << 20;

  /** Far more than creating a job takes. */
  private static final Duration PROMPT_GRACE = Duration.ofMinutes(2);

  private final Policy policy;
  private final JobStore store;
  private final JobReader reader;
  private final JobTracker tracker;
  private final Clock clock;

  /** Accepted, and being written. They count against the limits. Guarded by itself. */
  private final Map<JobKey, Order> creating = new HashMap<>();

  /** Payers ask often; that must not reach the API server each time. */
  private final Cache<OutputVersion, String> outputs =
      Caffeine.newBuilder()
          .maximumWeight(CACHED_CHARACTERS)
          .<OutputVersion, String>weigher((_, text) -> text.length() + 1024)
          .expireAfterWrite(Duration.ofMinutes(1))
          .build();

  private volatile ClusterState cluster = ClusterState.EMPTY;

  private record OutputVersion(JobKey key, int windows, boolean isFinal) {}

  /**
   * @param key authenticates the jobs that it creates
   */
  public ClusterExecutor(
      KubernetesClient client,
      Policy policy,
      Set<String> sharedProjects,
      Ed25519PrivateKey key,
      MeterRegistry registry,
      Clock clock) {
    this.policy = policy;
    this.clock = clock;
    var resources = new JobResources(key);
    store = new JobStore(client, resources);
    reader = new JobReader(store, sharedProjects);
    tracker = new JobTracker(resources, reader, new JobMetrics(registry), clock);
    Gauge.builder("mandala.market.jobs.unfinished", () -> supply().queueSize()).register(registry);
  }

  /** Takes in the cluster's state. Returns whether all of its jobs are known now. */
  public boolean update(ClusterState state) {
    boolean isComplete = tracker.update(state.jobs());
    cluster = state;
    return isComplete;
  }

  /** Cleans up after a process that died between creating a prompt and its job. */
  public void collectPrompts() {
    for (var project : cluster.balances().keySet()) {
      store.collectPrompts(project, clock.instant().minus(PROMPT_GRACE));
    }
  }

  /** What the provider can sell right now. */
  public Supply supply() {
    return Supply.of(policy, cluster, storedJobs());
  }

  @Override
  public Capacity capacity() {
    return supply().capacity(ContainerLoad.read());
  }

  @Override
  public Quote quote(JobRequest request) throws JobRefused {
    return decide(request).quote();
  }

  @Override
  public Job submit(JobRequest request, String input) throws JobRefused {
    var key = request.key();
    if (input.isEmpty()) {
      throw new JobRefused(INVALID_JOB, "Input data cannot be empty");
    }
    var measured = request.withInputBytes(input.getBytes(StandardCharsets.UTF_8).length);
    Order order;
    synchronized (creating) {
      var known = find(key);
      if (known.isPresent()) {
        return known.get();
      }
      order = creating.containsKey(key) ? creating.get(key) : accept(measured);
      creating.put(key, order);
    }
    try {
      return tracker.add(store.create(order, input)).job();
    } catch (KubernetesClientException e) {
      // The exception's message may quote the prompt's Secret.
      log.warn(
          "Cannot create job {} in Project {}: status {}",
          order.jobName(),
          order.project(),
          e.getCode());
      throw new JobRefused(OVERLOADED, "The provider cannot store the job now. Try again.");
    } finally {
      synchronized (creating) {
        creating.remove(key);
      }
    }
  }

  private Order accept(JobRequest request) throws JobRefused {
    var accepted = decide(request);
    var quote = accepted.quote();
    return new Order(
        request, quote.terms(), quote.satoshis(), accepted.project(), clock.instant(), null);
  }

  private Policy.Acceptance decide(JobRequest request) throws JobRefused {
    var state = cluster;
    return policy.decide(
        request, new Observed(state.runners(), state.balances(), storedJobs()), clock.instant());
  }

  private List<StoredJob> storedJobs() {
    var jobs = new HashMap<JobKey, StoredJob>();
    synchronized (creating) {
      creating.forEach((key, order) -> jobs.put(key, TrackedJob.submitted(order).stored()));
    }
    tracker.all().forEach(tracked -> jobs.put(tracked.order().key(), tracked.stored()));
    return List.copyOf(jobs.values());
  }

  @Override
  public Optional<Job> find(JobKey key) {
    return tracker.find(key).map(TrackedJob::job);
  }

  @Override
  public List<Job> jobs() {
    return tracker.all().stream().map(TrackedJob::job).toList();
  }

  @Override
  public OutputPage output(JobKey key, long offset, int maxLength) {
    var tracked = tracker.find(key).orElse(null);
    if (tracked == null || (tracked.job().usage() == null && tracked.windows().isEmpty())) {
      return OutputPage.EMPTY;
    }
    var version = new OutputVersion(key, tracked.windows().size(), tracked.job().usage() != null);
    return OutputPage.of(
        outputs.get(version, _ -> reader.output(tracked).orElse("")), offset, maxLength);
  }

  @Override
  public boolean cancel(JobKey key) {
    return tracker
        .find(key)
        .filter(tracked -> !tracked.job().state().isFinished())
        .filter(tracked -> store.cancel(tracked.order()))
        .isPresent();
  }

  /** If the annotation is lost, the next process publishes the same receipts again. */
  @Override
  public void markPublished(JobKey key) {
    tracker.markPublished(key);
    try {
      tracker.find(key).ifPresent(tracked -> store.markPublished(tracked.order()));
    } catch (KubernetesClientException e) {
      log.warn("Cannot mark job net-{} as published: status {}", key.digest(), e.getCode());
    }
  }
}
