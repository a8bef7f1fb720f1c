package network.mandala.webhook.review;

import io.fabric8.kubernetes.api.model.HasMetadata;
import network.mandala.crds.Api;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * Decides on one write. Caches are enough to admit it; a rejection is confirmed by live reads.
 * Thread-safe.
 */
public final class Reviewer {
  private static final String RESTORED = "velero.io/restore-name";

  private final Installation installation;
  private final ClusterView cached;
  private final ClusterView live;

  public Reviewer(Installation installation, ClusterView cached, ClusterView live) {
    this.installation = installation;
    this.cached = cached;
    this.live = live;
  }

  /**
   * @param before null on creation
   */
  Findings review(HasMetadata object, HasMetadata before) {
    var findings = review(object, before, cached);
    return findings.violations().isEmpty() ? findings : review(object, before, live);
  }

  private Findings review(HasMetadata object, HasMetadata before, ClusterView cluster) {
    var findings = Checks.run(object, before, installation, cluster);
    var metadata = object.getMetadata();
    if (Api.ADMISSION_WARN.equals(metadata.getAnnotations().get(ResourceAnnotations.ADMISSION))
        || (before == null && metadata.getLabels().containsKey(RESTORED))) {
      findings.tolerate(_ -> true);
    } else if (before != null && !findings.violations().isEmpty()) {
      // An object that already breaks a rule can be changed, as long as it gets no worse.
      var existing = Checks.run(before, before, installation, cluster).violations();
      findings.tolerate(violation -> existing.stream().anyMatch(violation::isNoWorseThan));
    }
    return findings;
  }
}
