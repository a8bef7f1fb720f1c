package network.mandala.operator.agent.decide.release;

import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.reconcile.Hashes;

/**
 * Stores a release in a ControllerRevision, so its pods can be recreated after the spec changes.
 */
public final class AgentRevision {

  private AgentRevision() {}

  public static ControllerRevision desired(AgentNames agent, Target target) {
    var content = target.content();
    var revision =
        new ControllerRevisionBuilder()
            .withMetadata(agent.metadata(agent.name() + "-" + target.id()))
            .withRevision(1L)
            .withData(content.asMap())
            .build();
    var annotations = new TreeMap<>(Map.of(LabelKeys.RELEASE, target.id()));
    if (!target.source().isEmpty()) {
      annotations.put(ObjectAnnotations.SOURCE, target.source());
      annotations.put(ObjectAnnotations.BUILD_KEY, target.buildKey());
    }
    revision.getMetadata().setAnnotations(annotations);
    return revision;
  }

  /** Revisions of StatefulSets also have our labels, copied from the pod template. */
  public static boolean isRelease(ControllerRevision revision) {
    return !annotation(revision, LabelKeys.RELEASE).isEmpty();
  }

  /** Decodes a release once for the cache, because each reconcile reads it a dozen times. */
  public static void decode(ControllerRevision revision) {
    try {
      if (isRelease(revision) && revision.getData() != null) {
        var content = read(revision).content();
        // A field of a later operator stays, because it may keep an image from being swept.
        if (Hashes.of(content.asMap())
            .equals(Hashes.of(Json.PLAIN.convertValue(revision.getData(), Map.class)))) {
          revision.setData(content);
        }
      }
    } catch (IllegalArgumentException _) {
      // It stays as it is, and fails its own agent's reconcile instead of the watch of all.
    }
  }

  public static Target read(ControllerRevision revision) {
    return new Target(
        annotation(revision, LabelKeys.RELEASE),
        revision.getData() instanceof ReleaseContent decoded
            ? decoded
            : ReleaseContent.parse(revision.getData()),
        annotation(revision, ObjectAnnotations.SOURCE),
        annotation(revision, ObjectAnnotations.BUILD_KEY));
  }

  private static String annotation(ControllerRevision revision, String key) {
    var annotations = revision.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(key, "");
  }
}
