package network.mandala.operator.agent.decide.diagnosis;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.operator.agent.decide.observed.ObservedJobs;
import network.mandala.operator.agent.decide.release.AgentSecrets;
import network.mandala.operator.database.DatabaseCredentials;
import network.mandala.operator.reconcile.Problem;

/**
 * Removes environment values from program output, so that a printed password never reaches a
 * status.
 */
public final class Redaction {

  /** Shorter values are words and numbers that occur everywhere. */
  private static final int SHORTEST_SECRET = 4;

  private final List<String> secrets;

  private Redaction(Collection<String> values) {
    this.secrets =
        values.stream()
            .flatMap(String::lines)
            .map(String::strip)
            .filter(value -> value.length() >= SHORTEST_SECRET)
            .distinct()
            // The longest first: one may be part of another.
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  /** Redacts the agent's plain and secret variables. */
  public static Redaction of(ObservedJobs observed) {
    return new Redaction(
        Stream.concat(observed.spec().env().values().stream(), AgentSecrets.values(observed))
            .toList());
  }

  public static Redaction of(Map<String, String> env) {
    return new Redaction(env.values());
  }

  public Problem apply(Problem problem) {
    return new Problem(problem.reason(), apply(problem.message()));
  }

  public String apply(String output) {
    var text = output;
    for (var secret : secrets) {
      text = text.replace(secret, "***");
    }
    return DatabaseCredentials.redact(text);
  }
}
