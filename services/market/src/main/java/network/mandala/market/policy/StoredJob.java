package network.mandala.market.policy;

import network.mandala.network.job.JobState;
import network.mandala.p2p.PeerId;

/** A job that counts against the policy's limits. */
public record StoredJob(PeerId payer, String project, JobState state, long priceSatoshis) {

  boolean isUnfinished() {
    return !state.isFinished();
  }

  /** The operator takes the price out of the balance only when the job starts. */
  long unreservedSatoshis() {
    return state == JobState.PENDING ? priceSatoshis : 0;
  }
}
