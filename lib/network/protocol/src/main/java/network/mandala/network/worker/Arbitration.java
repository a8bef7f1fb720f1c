package network.mandala.network.worker;

import java.util.List;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.MessageReader;
import network.mandala.network.query.FanOut;
import network.mandala.network.query.QueryClient;

/**
 * Decides whether this peer does an open offer. Nobody is in charge: each claimant ranks the claims
 * in the same way, the first starts, and the next two stand by. Claimants that cannot reach each
 * other may both do the job.
 */
final class Arbitration {
  private static final int POLLS_PER_TAKEOVER = 10;

  /** What another claimant says about the job. */
  private record Report(int position, String status) {
    boolean isActive() {
      return status.equals(JobState.PENDING.word()) || status.equals(JobState.RUNNING.word());
    }

    boolean isSettled() {
      return status.equals(JobState.COMPLETED.word()) || status.equals(JobState.CANCELLED.word());
    }
  }

  private final LocalPeer peer;
  private final ClaimLog claims;
  private final Timeouts timeouts;

  Arbitration(LocalPeer peer, ClaimLog claims, Timeouts timeouts) {
    this.peer = peer;
    this.claims = claims;
    this.timeouts = timeouts;
  }

  /** Blocks until it is this peer's turn, and returns false if that never comes. */
  boolean awaitTurn(JobRequest request) throws InterruptedException {
    var giveUpAt = peer.clock().instant().plus(MessageReader.MAX_AGE);
    if (request.deadline() != null && request.deadline().isBefore(giveUpAt)) {
      giveUpAt = request.deadline();
    }
    Thread.sleep(timeouts.claimWindow());
    var silentSince = peer.clock().instant();
    boolean wasOvertaken = false;
    while (peer.clock().instant().isBefore(giveUpAt)) {
      var ranking = claims.ranking(request.key());
      int position = ranking.stream().map(JobClaim::author).toList().indexOf(peer.id());
      if (position < 0
          || position >= Timeouts.MAX_ATTEMPTS
          || ranking.stream().anyMatch(claims::isCompleted)) {
        return false;
      }
      // Even the first one asks: its claim may have come too late for the others.
      var reports = askOthers(request.key(), ranking);
      if (reports.stream().anyMatch(Report::isSettled)) {
        return false;
      }
      var now = peer.clock().instant();
      if (reports.stream().anyMatch(Report::isActive)) {
        silentSince = now;
        wasOvertaken |=
            reports.stream().anyMatch(report -> report.isActive() && report.position() > position);
      } else if (!now.isBefore(
          silentSince.plus(
              timeouts.takeover().multipliedBy(position + (wasOvertaken ? 1L : 0L))))) {
        return true;
      }
      Thread.sleep(timeouts.takeover().dividedBy(POLLS_PER_TAKEOVER));
    }
    return false;
  }

  private List<Report> askOthers(JobKey job, List<JobClaim> ranking) throws InterruptedException {
    var query =
        QueryClient.query("get_job_status")
            .put("job_id", job.jobId())
            .put("payer", job.payer().text());
    var others =
        ranking.stream()
            .limit(Timeouts.MAX_ATTEMPTS + 1)
            .filter(claim -> !claim.author().equals(peer.id()))
            .toList();
    return FanOut.ask(
        others,
        claim ->
            new Report(
                ranking.indexOf(claim),
                new QueryClient(peer.host(), claim.author(), claim.addresses())
                    .ask(query, timeouts.claimWindow())
                    .path("status")
                    .asText()));
  }
}
