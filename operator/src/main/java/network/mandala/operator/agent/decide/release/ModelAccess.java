package network.mandala.operator.agent.decide.release;

import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentSpec;

/** The variables that give an agent access to models. */
public final class ModelAccess {
  public static final String KEY = "OPENAI_API_KEY";
  public static final String URL = "OPENAI_BASE_URL";

  private ModelAccess() {}

  /** Those that the agent does not set itself. */
  static List<String> variables(AgentSpec spec) {
    return spec.models() == null
        ? List.of()
        : Stream.of(URL, KEY).filter(name -> !EnvironmentSecret.gives(spec, name)).toList();
  }

  /** The Secret with the key. */
  public static String secretName(String agent) {
    return agent + "-models";
  }
}
