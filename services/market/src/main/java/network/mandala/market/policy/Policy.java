package network.mandala.market.policy;

import static network.mandala.network.job.JobRefused.Reason.INSUFFICIENT_FUNDS;
import static network.mandala.network.job.JobRefused.Reason.OVERLOADED;
import static network.mandala.network.job.JobRefused.Reason.PRICE_TOO_LOW;
import static network.mandala.network.job.JobRefused.Reason.QUEUE_FULL;
import static network.mandala.network.job.JobRefused.Reason.UNKNOWN_MODEL;
import static network.mandala.network.job.JobRefused.Reason.UNKNOWN_PAYER;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.p2p.PeerId;
import network.mandala.scheduler.job.RunnerCandidate;

/**
 * The provider's rules for offers. Pure. Refusals go to strangers, so they name no project, Runner
 * or balance.
 *
 * @param minPriceSatoshis the lowest price of a claim. Like any price it bounds the charge, which
 *     is for actual usage.
 * @param models empty for all
 * @param payers the Project that pays for each known payer
 * @param postpaidProject pays for all others; empty if they are refused
 */
public record Policy(
    long minPriceSatoshis,
    Set<String> models,
    Map<PeerId, String> payers,
    String postpaidProject,
    Limits limits) {

  /**
   * @param jobs unfinished ones
   * @param jobsPerPayer unfinished ones
   * @param storedJobs per project, finished ones included
   */
  public record Limits(int jobs, int jobsPerPayer, int storedJobs, int promptBytes) {}

  /** An offer that the provider takes, and the Project in which it runs. */
  public record Acceptance(String project, Quote quote) {}

  public Policy {
    models = Set.copyOf(models);
    payers = Map.copyOf(payers);
  }

  /** The Projects that pay. */
  public Set<String> projects() {
    var projects = new TreeSet<>(payers.values());
    if (!postpaidProject.isEmpty()) {
      projects.add(postpaidProject);
    }
    return projects;
  }

  /** The Runners that are announced. */
  public List<RunnerCandidate> offered(List<RunnerCandidate> runners) {
    return runners.stream()
        .filter(RunnerPrices::servesEveryone)
        .filter(runner -> models.isEmpty() || models.contains(runner.model()))
        .toList();
  }

  public Acceptance decide(JobRequest request, Observed observed, Instant now) throws JobRefused {
    var runners =
        offered(observed.runners()).stream()
            .filter(runner -> runner.model().equals(request.model()))
            .toList();
    if (runners.isEmpty()) {
      throw new JobRefused(UNKNOWN_MODEL, "This provider does not serve the model now.");
    }
    var terms = terms(request);
    var project = terms == Terms.PREPAID ? payers.get(request.key().payer()) : postpaidProject;
    RequestLimits.check(request, terms, limits.promptBytes(), now);
    RunnerPrices.requireNoOwnRunner(request, project, observed.runners());
    long price = Math.max(RunnerPrices.highest(request, runners), minPriceSatoshis);
    if (request.maxSatoshis() < price) {
      throw new JobRefused(
          PRICE_TOO_LOW,
          "The reward is %d satoshis. Offer at least %d.".formatted(request.maxSatoshis(), price));
    }
    requireRoom(request, project, observed.jobs());
    if (terms == Terms.POSTPAID && !payers.isEmpty()) {
      requireRoomForStrangers(observed.jobs());
    }
    requireFunds(project, terms, price, observed);
    return new Acceptance(project, new Quote(price, terms));
  }

  /** Only a signed offer that expires may spend a balance: any other could be replayed. */
  private Terms terms(JobRequest request) throws JobRefused {
    boolean isKnown = payers.containsKey(request.key().payer());
    if (isKnown && request.signed() && request.deadline() != null) {
      return Terms.PREPAID;
    }
    if (postpaidProject.isEmpty()) {
      throw new JobRefused(
          UNKNOWN_PAYER,
          isKnown
              ? "Prepaid jobs need a signed offer with an expiry."
              : "This provider takes only prepaid jobs. Ask it to register your key.");
    }
    return Terms.POSTPAID;
  }

  private void requireRoom(JobRequest request, String project, List<StoredJob> jobs)
      throws JobRefused {
    var payer = request.key().payer();
    if (count(jobs, StoredJob::isUnfinished) >= limits.jobs()) {
      throw new JobRefused(
          QUEUE_FULL, "The queue is full (%d jobs). Try again later.".formatted(limits.jobs()));
    }
    if (count(jobs, job -> job.isUnfinished() && job.payer().equals(payer))
        >= limits.jobsPerPayer()) {
      throw new JobRefused(
          QUEUE_FULL,
          "A payer may have %d unfinished jobs. Wait for one to end."
              .formatted(limits.jobsPerPayer()));
    }
    if (count(jobs, job -> job.project().equals(project)) >= limits.storedJobs()) {
      throw new JobRefused(OVERLOADED, "This provider stores no more jobs now. Try again later.");
    }
  }

  /** Keys cost nothing, so the limit per payer does not keep strangers from filling the queue. */
  private void requireRoomForStrangers(List<StoredJob> jobs) throws JobRefused {
    if (count(jobs, job -> job.isUnfinished() && job.project().equals(postpaidProject))
        >= Math.ceilDiv(limits.jobs(), 2)) {
      throw new JobRefused(QUEUE_FULL, "The queue for postpaid jobs is full. Try again later.");
    }
  }

  private static void requireFunds(String project, Terms terms, long price, Observed observed)
      throws JobRefused {
    long promised =
        observed.jobs().stream()
            .filter(job -> job.project().equals(project))
            .mapToLong(StoredJob::unreservedSatoshis)
            .sum();
    var balance = observed.balances().get(project);
    if (balance == null || balance - promised < price) {
      throw new JobRefused(
          INSUFFICIENT_FUNDS,
          terms == Terms.PREPAID
              ? "Your balance does not cover %d satoshis. Top it up.".formatted(price)
              : "This provider extends no more credit. Ask it to register your key.");
    }
  }

  private static long count(List<StoredJob> jobs, Predicate<StoredJob> which) {
    return jobs.stream().filter(which).count();
  }
}
