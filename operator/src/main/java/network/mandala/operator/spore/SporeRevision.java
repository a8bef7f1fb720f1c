package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Labels;

/**
 * Records a release in an immutable ControllerRevision, from which its pods can be recreated
 * without the bundle or the spec.
 */
final class SporeRevision {

  private SporeRevision() {}

  /**
   * @param source the spec's bundle reference
   */
  static ControllerRevision desired(ObjectMeta metadata, Release release, String source) {
    var revision =
        new ControllerRevisionBuilder()
            .withMetadata(metadata)
            .withRevision(1L)
            .withData(release.asMap())
            .build();
    revision
        .getMetadata()
        .setAnnotations(
            new TreeMap<>(
                Map.of(LabelKeys.RELEASE, release.id(), ObjectAnnotations.BUNDLE, source)));
    return revision;
  }

  static boolean isRelease(ControllerRevision revision) {
    return !idOf(revision).isEmpty() && revision.getData() != null;
  }

  static String idOf(ControllerRevision revision) {
    return Labels.annotation(revision, LabelKeys.RELEASE);
  }

  static String sourceOf(ControllerRevision revision) {
    return Labels.annotation(revision, ObjectAnnotations.BUNDLE);
  }

  static Release read(ControllerRevision revision) {
    return Release.parse(revision.getData());
  }
}
