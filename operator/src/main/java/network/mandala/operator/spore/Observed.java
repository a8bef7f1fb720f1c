package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.accounting.price.PriceList;
import network.mandala.crds.format.Formats;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.spore.Colour;
import network.mandala.crds.spore.Spore;
import network.mandala.crds.spore.SporeSpec;
import network.mandala.crds.spore.SporeStatus;
import network.mandala.operator.bundle.Bundle;
import network.mandala.operator.bundle.BundleAnswer;
import network.mandala.operator.bundle.BundleKey;
import network.mandala.operator.bundle.IdentityAnswer;
import network.mandala.operator.bundle.SbomAnswer;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.usage.Measurement;

/**
 * The observed state of a spore, from caches.
 *
 * @param service null if there is none
 * @param answer the result of reading the bundle; null if not cached
 * @param sbom the result of looking for its SBOM; null if not cached
 * @param identities the result of looking for its Sigstore signatures; null if not cached
 * @param uploads the Secrets that clients made for its files, without their data
 * @param pathOwner the namespace of an older spore with the same name and path, or empty
 * @param prices null without a ledger, or until they are loaded
 */
record Observed(
    Spore spore,
    SporeSettings settings,
    ProjectGate project,
    List<Deployment> deployments,
    Service service,
    List<ControllerRevision> revisions,
    List<Pod> pods,
    BundleAnswer answer,
    SbomAnswer sbom,
    IdentityAnswer identities,
    List<Secret> uploads,
    String pathOwner,
    PriceList prices,
    Measurement measurement) {

  String name() {
    return spore.getMetadata().getName();
  }

  String namespace() {
    return spore.getMetadata().getNamespace();
  }

  long generation() {
    return spore.getMetadata().getGeneration();
  }

  String projectName() {
    return Namespaces.projectOf(namespace()).orElse("");
  }

  SporeSpec spec() {
    return spore.getSpec();
  }

  SporeStatus status() {
    return spore.getStatus() == null ? SporeStatus.empty() : spore.getStatus();
  }

  /** The spec's bundle reference. */
  String source() {
    return sourceOf(spec());
  }

  static String sourceOf(SporeSpec spec) {
    return spec.bundle().digest() == null ? spec.bundle().artifact() : spec.bundle().digest();
  }

  /** Empty while the project is closed. */
  Optional<BundleKey> key() {
    return keyOf(project, spec());
  }

  static Optional<BundleKey> keyOf(ProjectGate project, SporeSpec spec) {
    return project instanceof ProjectGate.Open open
        ? Optional.of(new BundleKey(open.name(), open.uid(), sourceOf(spec)))
        : Optional.empty();
  }

  /** The bundle of the spec, when it has been read. */
  Optional<Bundle> bundle() {
    return recorded()
        .or(
            () ->
                answer instanceof BundleAnswer.Ready ready
                    ? Optional.of(ready.bundle())
                    : Optional.empty())
        .map(bundle -> identities == null ? bundle : bundle.signedBy(identities.identities()));
  }

  /** Whether the spec's bundle waits for a Sigstore signature. */
  boolean needsIdentity(Instant now) {
    return project instanceof ProjectGate.Open open
        && bundle()
            .filter(
                bundle ->
                    new SignerPolicy(open.signers(), settings.spores()).needsIdentity(bundle, now))
            .isPresent();
  }

  /** Whether the spec's bundle must show an SBOM. One that has pods need not. */
  boolean needsSbom() {
    return project instanceof ProjectGate.Open open
        && bundle()
            .filter(new SignerPolicy(open.signers(), settings.spores())::requiresSbom)
            .filter(bundle -> !hasPods(bundle))
            .isPresent();
  }

  private boolean hasPods(Bundle bundle) {
    return Stream.of(Colour.values())
        .flatMap(color -> colorSet(color).stream())
        .anyMatch(set -> set.release().bundle().digest().equals(bundle.digest()));
  }

  /** The bundle of the spec, if a revision records it. */
  Optional<Bundle> recorded() {
    return revisions.stream()
        .filter(revision -> SporeRevision.sourceOf(revision).equals(source()))
        .map(SporeRevision::read)
        .map(Release::bundle)
        // Identities are only added, so this is the latest record.
        .max(Comparator.comparingInt(bundle -> bundle.identities().size()));
  }

  /** Empty unless both the Deployment and its revision exist. */
  Optional<ColorSet> colorSet(Colour color) {
    return deployments.stream()
        .filter(
            deployment ->
                ColorSet.word(color)
                    .equals(deployment.getMetadata().getLabels().get(LabelKeys.COLOUR)))
        .filter(deployment -> !deployment.isMarkedForDeletion())
        .findFirst()
        .flatMap(
            deployment ->
                release(Labels.annotation(deployment, LabelKeys.RELEASE))
                    .map(release -> new ColorSet(color, deployment, release)));
  }

  private Optional<Release> release(String id) {
    return revisions.stream()
        .filter(revision -> SporeRevision.idOf(revision).equals(id))
        .map(SporeRevision::read)
        .findFirst();
  }

  /** The set that the Service selects. */
  Optional<ColorSet> routed() {
    return SporeService.colorOf(service).flatMap(this::colorSet);
  }

  /** Whether the pods that served before may still have requests to finish. */
  boolean isDraining(Instant now) {
    return drainedAt().filter(now::isBefore).isPresent();
  }

  /** When draining ends. */
  Optional<Instant> drainedAt() {
    try {
      return Optional.of(SporeService.switchedAt(service))
          .filter(text -> !text.isEmpty())
          .map(Instant::parse)
          .map(at -> at.plus(Formats.duration(spec().drain())));
    } catch (DateTimeParseException unknown) {
      return Optional.empty();
    }
  }

  List<Pod> podsOf(Colour color) {
    return pods.stream()
        .filter(
            pod -> ColorSet.word(color).equals(pod.getMetadata().getLabels().get(LabelKeys.COLOUR)))
        .toList();
  }

  String url() {
    return settings.url().of(settings.domain()) + name() + "/";
  }

  /** Metadata of a child. */
  ObjectMeta metadata(String childName) {
    return new ObjectMetaBuilder()
        .withName(childName)
        .withNamespace(namespace())
        .withLabels(Labels.ofSpore(projectName(), name()))
        .build();
  }
}
