package network.mandala.peer.load;

import java.time.Duration;

/** What the load allows for one more job. */
public sealed interface LoadDecision {
  record Accept() implements LoadDecision {}

  /** Accept it, but let it enter the queue only after a delay. */
  record Throttle(Duration delay) implements LoadDecision {}

  /** Accept it with a lower priority. */
  record Defer(int priority) implements LoadDecision {}

  record Reject(String why) implements LoadDecision {}
}
