package network.mandala.operator.agent.decide.observed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;

/** What the registry has answered for the stored plan of a repository. */
public sealed interface PlanAnswer {
  /** How long after a failure the registry is asked again. */
  Duration RETRY = Duration.ofSeconds(10);

  String digest();

  record Loaded(String digest, ObjectNode plan) implements PlanAnswer {}

  /** It is missing or damaged, so only another fetch helps. */
  record Lost(String digest) implements PlanAnswer {}

  /** It is worth asking again. */
  record Unavailable(String digest, Instant at) implements PlanAnswer {}
}
