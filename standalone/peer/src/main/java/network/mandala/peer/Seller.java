package network.mandala.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.inference.Rates;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.job.Job;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.ProviderOffering;
import network.mandala.network.worker.Worker;
import network.mandala.network.worker.WorkerSettings;
import network.mandala.peer.config.PeerConfig;
import network.mandala.peer.config.Setting;
import network.mandala.peer.job.AcknowledgmentFile;
import network.mandala.peer.job.JobPolicy;
import network.mandala.peer.job.LocalExecutor;
import network.mandala.peer.load.LoadRules;
import network.mandala.peer.monitor.RecentErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers an executor's work on the network, and keeps what payers acknowledge. */
final class Seller {
  private static final Logger log = LoggerFactory.getLogger(Seller.class);

  /** With the waits below and the end of the child processes, a stop takes less than 30 s. */
  private static final Duration MAX_DRAIN = Duration.ofSeconds(20);

  /** Time for a payer to fetch a result and acknowledge it. */
  private static final Duration LINGER = Duration.ofSeconds(2);

  private static final Duration POLL = Duration.ofMillis(50);

  private final String name;
  private final Rates rates;
  private final LocalExecutor executor;
  private final AcknowledgmentFile acknowledgments;
  private final RecentErrors errors;
  private final Clock clock;
  private Worker worker;

  Seller(
      String name,
      Rates rates,
      LocalExecutor executor,
      AcknowledgmentFile acknowledgments,
      RecentErrors errors,
      Clock clock) {
    this.name = name;
    this.rates = rates;
    this.executor = executor;
    this.acknowledgments = acknowledgments;
    this.errors = errors;
    this.clock = clock;
  }

  static JobPolicy policy(PeerConfig config) {
    return new JobPolicy(
        Rates.perToken(
            config.number(Setting.INPUT_MILLISATOSHIS_PER_TOKEN),
            config.number(Setting.OUTPUT_MILLISATOSHIS_PER_TOKEN)),
        config.count(Setting.MAX_QUEUE_SIZE),
        config.count(Setting.MAX_JOBS_PER_SUBMITTER),
        config.count(Setting.MAX_CONCURRENT_JOBS),
        config.seconds(Setting.JOB_TIMEOUT_SECS),
        config.seconds(Setting.INFERENCE_TIMEOUT_SECS),
        config.isOn(Setting.ENABLE_FAIR_SCHEDULING)
            ? JobPolicy.Order.PAYERS_TAKE_TURNS
            : JobPolicy.Order.ARRIVAL,
        config.isOn(Setting.ENABLE_LOAD_SHEDDING) ? LoadRules.SHEDDING : LoadRules.DEFERRING);
  }

  void start(LocalPeer peer, String version) {
    worker =
        Worker.start(
            peer,
            executor,
            new WorkerSettings(name, version, Timeouts.STANDARD, this::offering, this::record));
  }

  private Optional<ProviderOffering> offering() {
    var capacity = executor.capacity();
    var models =
        capacity.models().stream()
            .map(
                model ->
                    new ProviderOffering.Model(
                        model, rates.inputMillisatoshis(), rates.outputMillisatoshis(), 0))
            .toList();
    int free = capacity.accepting() ? capacity.queueCapacity() - capacity.queueSize() : 0;
    return models.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ProviderOffering(
                name,
                null,
                null,
                null,
                models,
                List.of(),
                null,
                ProviderOffering.FreeCapacity.ofJobs(free)));
  }

  /** A failure reaches the payer, which then does not take the acknowledgment for stored. */
  private void record(Acknowledgment acknowledgment) {
    try {
      acknowledgments.append(acknowledgment.json());
    } catch (IOException e) {
      errors.add("jobs", "An acknowledgment could not be stored");
      throw new UncheckedIOException("An acknowledgment could not be stored; is the disk full?", e);
    }
    log.info(
        "{} has acknowledged job {}: {} satoshis",
        acknowledgment.author(),
        acknowledgment.receipt().jobId(),
        acknowledgment.receipt().costSatoshis().orElse(0L));
  }

  /** Lets running jobs finish, and their payers fetch the results. */
  void drain() throws InterruptedException {
    executor.drain();
    var deadline = clock.instant().plus(MAX_DRAIN);
    while (executor.capacity().queueSize() > 0 && clock.instant().isBefore(deadline)) {
      Thread.sleep(POLL);
    }
    executor.stopAll();
    var lastEnd =
        executor.jobs().stream()
            .map(Job::completedAt)
            .map(end -> end == null ? clock.instant() : end)
            .max(Instant::compareTo);
    if (lastEnd.isPresent()) {
      // A negative time returns at once.
      Thread.sleep(Duration.between(clock.instant(), lastEnd.get().plus(LINGER)));
    }
    worker.close();
  }
}
