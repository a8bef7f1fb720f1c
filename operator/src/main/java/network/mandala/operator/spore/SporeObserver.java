package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Comparator;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.spore.Spore;
import network.mandala.operator.bundle.Bundles;
import network.mandala.operator.bundle.Identities;
import network.mandala.operator.bundle.Sboms;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Informers;
import network.mandala.operator.reconcile.WorkloadKind;
import network.mandala.operator.usage.Measurements;

/** Reads a spore's state from caches, without blocking. */
final class SporeObserver {

  /** The oldest spore gets the path. The UID breaks ties. */
  private static final Comparator<Spore> AGE =
      Comparator.comparing((Spore spore) -> spore.getMetadata().getCreationTimestamp())
          .thenComparing(spore -> spore.getMetadata().getUid());

  private final SporeSettings settings;
  private final Bundles bundles;
  private final Sboms sboms;
  private final Identities identities;
  private final LedgerClient ledgerClient;
  private final Measurements measurements;
  private final SporeEventSources sources;

  SporeObserver(
      SporeSettings settings,
      Bundles bundles,
      Sboms sboms,
      Identities identities,
      LedgerClient ledgerClient,
      Measurements measurements,
      SporeEventSources sources) {
    this.settings = settings;
    this.bundles = bundles;
    this.sboms = sboms;
    this.identities = identities;
    this.ledgerClient = ledgerClient;
    this.measurements = measurements;
    this.sources = sources;
  }

  Observed observe(Spore spore, Context<Spore> context) {
    var namespace = spore.getMetadata().getNamespace();
    var project =
        ProjectGate.of(
            WorkloadKind.SPORE,
            namespace,
            Namespaces.projectOf(namespace).flatMap(sources::project).orElse(null));
    var key = Observed.keyOf(project, spore.getSpec());
    return new Observed(
        spore,
        settings,
        project,
        Informers.children(Deployment.class, context),
        Informers.children(Service.class, context).stream()
            .filter(
                service -> service.getMetadata().getName().equals(spore.getMetadata().getName()))
            .findFirst()
            .orElse(null),
        Informers.children(ControllerRevision.class, context).stream()
            .filter(SporeRevision::isRelease)
            .toList(),
        Informers.children(Pod.class, context),
        key.flatMap(bundles::find).orElse(null),
        key.flatMap(sboms::find).orElse(null),
        key.flatMap(identities::find).orElse(null),
        Informers.children(Secret.class, context),
        pathOwner(spore),
        ledgerClient.prices().orElse(null),
        measurements.of(namespace, spore.getMetadata().getName()));
  }

  private String pathOwner(Spore spore) {
    return sources.withName(spore.getMetadata().getName()).stream()
        .filter(other -> !other.isMarkedForDeletion())
        .filter(other -> !other.getMetadata().getUid().equals(spore.getMetadata().getUid()))
        .filter(other -> AGE.compare(other, spore) < 0)
        .map(other -> other.getMetadata().getNamespace())
        .findFirst()
        .orElse("");
  }
}
