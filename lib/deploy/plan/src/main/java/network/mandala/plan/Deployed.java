package network.mandala.plan;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What an application has apart from its files.
 *
 * @param served whether a release of it has run
 * @param variables that a person gave in the open
 * @param secrets the names of the others
 * @param databases the engines that it has
 */
public record Deployed(
    boolean served,
    ApplicationChoice choice,
    Map<String, String> variables,
    List<String> secrets,
    List<String> databases) {
  public static final Deployed NOTHING =
      new Deployed(false, ApplicationChoice.NONE, Map.of(), List.of(), List.of());

  /** What an agent with models gets from the installation. */
  public static final List<String> MODEL_VARIABLES = List.of("OPENAI_API_KEY", "OPENAI_BASE_URL");

  public boolean gives(String name) {
    return variables.containsKey(name) || secrets.contains(name);
  }

  public Stream<String> names() {
    return Stream.concat(variables.keySet().stream(), secrets.stream()).sorted();
  }
}
