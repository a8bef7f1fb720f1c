package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import network.mandala.crds.agent.Retain;
import network.mandala.crds.agent.Storage;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.observed.AgentNames;

/**
 * The claim of an agent's volume.
 *
 * <p>It has no owner. Otherwise a foreground deletion, which GitOps tools use, would delete it
 * before the operator could act.
 */
public final class AgentVolume {

  private AgentVolume() {}

  public static PersistentVolumeClaim desired(AgentNames agent, String name, Storage storage) {
    var claim =
        new PersistentVolumeClaimBuilder()
            .withMetadata(agent.metadata(name))
            .withNewSpec()
            .withAccessModes("ReadWriteOnce")
            .withNewResources()
            .addToRequests("storage", Quantity.parse(storage.size()))
            .endResources()
            .endSpec();
    if (storage.retain() == Retain.KEEP) {
      claim.editMetadata().addToAnnotations(ObjectAnnotations.RETAIN, "true").endMetadata();
    }
    return claim.build();
  }
}
