package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.reconcile.UserFixableException;
import network.mandala.webhook.rule.ImageName;

/** Nodes pull with the project's credential, so a fork could read any image that it names. Pure. */
public final class ForkImages {
  private static final List<String> FIELDS =
      List.of("/source/image", "/frontend/image", "/build/builder");

  private ForkImages() {}

  /** Refuses a planned spec that names an image of the project. */
  public static void check(JsonNode spec, String project, String registryHost) {
    for (var field : FIELDS) {
      var image = ImageName.parse(spec.at(field).asText());
      if (withoutPort(image.host()).equalsIgnoreCase(withoutPort(registryHost))
          && image.repository().startsWith(project + "/")) {
        throw new UserFixableException(
            AgentReason.FETCH_FAILED.word(),
            "A fork's preview cannot use %s, which is an image of the project: name a public image, or push the commit to a branch of the repository."
                .formatted(spec.at(field).asText()));
      }
    }
  }

  private static String withoutPort(String host) {
    return host.replaceFirst(":[0-9]*$", "");
  }
}
