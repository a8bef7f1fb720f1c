package network.mandala.peer.job;

import java.time.Duration;
import java.util.List;
import network.mandala.inference.Rates;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.network.job.Session;
import network.mandala.p2p.PeerId;
import network.mandala.peer.load.LoadReading;
import network.mandala.peer.load.LoadRules;

/** Requests for the model tiny, where an output token costs 1.5 satoshis. */
final class SomeJobs {
  static final LoadReading IDLE = new LoadReading(10L << 30, 9L << 30, 0);
  static final Rates RATES = Rates.perToken(0, 1500);

  private SomeJobs() {}

  /** The first letter of the ID names the payer. */
  static JobKey key(String id) {
    return new JobKey(new PeerId(id.substring(0, 1).repeat(40)), id);
  }

  static JobRequest request(String id) {
    return request(id, null);
  }

  static JobRequest request(String id, Session session) {
    return new JobRequest(
        key(id), "tiny", 15, 8, 10, Requirements.NONE, List.of(), session, null, true);
  }

  static JobPolicy policy(JobPolicy.Order order) {
    return new JobPolicy(
        RATES, 5, 4, 1, Duration.ofSeconds(300), Duration.ofSeconds(30), order, LoadRules.SHEDDING);
  }
}
