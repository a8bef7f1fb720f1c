package network.mandala.operator.reconcile;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Project;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.spore.Spore;

/**
 * Decodes the API server's JSON without managedFields, which the operator never reads and which are
 * half of most objects. An update without them leaves them as they are. Watch events are decoded in
 * one pass, where the client would build a tree first. Thread-safe.
 */
public final class LeanSerialization extends KubernetesSerialization {

  /** How the API server begins an event. The order differs between its own and custom kinds. */
  private static final Pattern EVENT =
      Pattern.compile(
          "\\{\"type\":\"(ADDED|MODIFIED|DELETED)\",\"object\":(\\{)"
              + "(?:\"kind\":\"(\\w+)\",\"apiVersion\":\"([\\w./-]+)\""
              + "|\"apiVersion\":\"([\\w./-]+)\",\"kind\":\"(\\w+)\")");

  /** Cannot occur inside a string, where quotes are escaped. */
  private static final String MANAGED_FIELDS = ",\"managedFields\":[";

  private final ObjectMapper mapper;

  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagedFields {}

  public LeanSerialization() {
    this(new ObjectMapper().addMixIn(ObjectMeta.class, WithoutManagedFields.class));
  }

  private LeanSerialization(ObjectMapper mapper) {
    super(mapper, true);
    this.mapper = mapper;
    // The client would decode these into maps, and convert those.
    List.of(Agent.class, InferenceJob.class, Project.class, Runner.class, Spore.class)
        .forEach(this::registerKubernetesResource);
  }

  /** The client wraps every property for OpenShift's templates, with a reflective call for each. */
  @Override
  protected void configureMapper(ObjectMapper mapper) {
    getUnmatchedFieldTypeModule().setSerializerModifier(null).setDeserializerModifier(null);
    super.configureMapper(mapper);
  }

  @Override
  public <T> T unmarshal(String text, Class<T> type) {
    var event = type == WatchEvent.class ? EVENT.matcher(text) : null;
    if (event == null || !event.lookingAt()) {
      return super.unmarshal(text, type);
    }
    var kind =
        event.group(3) != null
            ? getRegisteredKubernetesResource(event.group(4), event.group(3))
            : getRegisteredKubernetesResource(event.group(5), event.group(6));
    if (kind == null) {
      return super.unmarshal(text, type);
    }
    // The parser stops at the end of the object, before the event's closing brace.
    var object = withoutManagedFields(text.substring(event.start(2)));
    try {
      return type.cast(
          new WatchEvent(
              mapper.readValue(object.getBytes(StandardCharsets.UTF_8), kind), event.group(1)));
    } catch (IOException e) {
      throw KubernetesClientException.launderThrowable(e);
    }
  }

  /**
   * Cuts them out of the first metadata, which is much cheaper than to let the parser skip them.
   * What this misses is skipped.
   */
  private static String withoutManagedFields(String json) {
    int start = json.indexOf(MANAGED_FIELDS);
    if (start < 0 || json.lastIndexOf("\"spec\":{", start) >= 0) {
      return json;
    }
    int depth = 0;
    boolean inString = false;
    for (int i = start + MANAGED_FIELDS.length() - 1; i < json.length(); i++) {
      char c = json.charAt(i);
      if (c == '\\') {
        i++;
      } else if (c == '"') {
        inString = !inString;
      } else if (!inString && c == '[') {
        depth++;
      } else if (!inString && c == ']' && --depth == 0) {
        return json.substring(0, start) + json.substring(i + 1);
      }
    }
    return json;
  }
}
