package network.mandala.crds.agent;

import java.util.Map;
import network.mandala.crds.metadata.LabelKeys;

/**
 * Labels of a Secret that a client made for a variable of an Agent ({@code spec.secretEnv}). The
 * operator deletes such a Secret when no release uses it any more, and with the Agent.
 */
public final class SecretLabels {
  /** The value of {@link LabelKeys#COMPONENT}. */
  public static final String COMPONENT_SECRET = "secret";

  private SecretLabels() {}

  public static Map<String, String> of(String project, String agent) {
    return Map.of(
        "app.kubernetes.io/managed-by",
        "mandala",
        LabelKeys.PROJECT,
        project,
        LabelKeys.AGENT,
        agent,
        LabelKeys.COMPONENT,
        COMPONENT_SECRET);
  }
}
