package network.mandala.tests.released;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.Pluralize;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import network.mandala.crds.testing.ApiServer;

/**
 * Puts objects straight into etcd. So they keep their UIDs, generations, statuses and field
 * managers, and no rule of today has checked them, as in a cluster that is upgraded.
 */
final class StoredObjects {
  private StoredObjects() {}

  static void store(ApiServer api, List<JsonNode> objects)
      throws IOException, InterruptedException {
    for (var object : objects) {
      ObjectNode stored = object.deepCopy();
      stored.withObjectProperty("metadata").remove("resourceVersion");
      api.store(key(object), stored.toString());
    }
    await().until(() -> !current(api, objects.getLast()).isMissingNode());
  }

  /** Returns the object as the API server has it now, or a missing node. */
  static JsonNode current(ApiServer api, JsonNode object) throws IOException {
    var version = object.path("apiVersion").asText();
    var namespace = object.at("/metadata/namespace").asText();
    var answer =
        api.client()
            .raw(
                (version.contains("/") ? "/apis/" : "/api/")
                    + version
                    + (namespace.isEmpty() ? "" : "/namespaces/" + namespace)
                    + "/%s/%s".formatted(plural(object), object.at("/metadata/name").asText()));
    return answer == null ? MissingNode.getInstance() : Fixture.JSON.readTree(answer);
  }

  /** Returns a name such as {@code Agent mandala-project-kept/shop}. */
  static String name(JsonNode object) {
    return object.path("kind").asText() + " " + namespacedName(object);
  }

  private static String key(JsonNode object) {
    var group = object.path("apiVersion").asText().startsWith("mandala.") ? "mandala.network/" : "";
    var folder =
        switch (plural(object)) {
          case "services" -> "services/specs";
          case "ingresses" -> "ingress";
          default -> plural(object);
        };
    return "/registry/" + group + folder + "/" + namespacedName(object);
  }

  private static String namespacedName(JsonNode object) {
    var namespace = object.at("/metadata/namespace").asText();
    return (namespace.isEmpty() ? "" : namespace + "/") + object.at("/metadata/name").asText();
  }

  private static String plural(JsonNode object) {
    return Pluralize.toPlural(object.path("kind").asText().toLowerCase(Locale.ROOT));
  }
}
