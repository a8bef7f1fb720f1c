package network.mandala.operator.agent.decide.release;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.GitSource;
import network.mandala.crds.agent.SecretLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.observed.ObservedJobs;
import network.mandala.operator.reconcile.Labels;

/**
 * The Secrets behind {@code spec.secretEnv}.
 *
 * <p>Clients create an immutable Secret for each value. The agent adopts it, and prunes it when no
 * spec, listed release or pod references it.
 *
 * <p>So a client needs only the right to create, and can change one value without reading the
 * others. A rollback uses today's secrets, so that a revoked token does not return.
 */
public final class AgentSecrets {

  /** In base64. Longer values are not cached; they do not fit in a termination message. */
  private static final int LONGEST_KEPT = 8 * 1024;

  private AgentSecrets() {}

  /** Whether a client made it for a variable. */
  public static boolean holdsVariable(Secret secret) {
    var labels = secret.getMetadata().getLabels();
    return labels != null && SecretLabels.COMPONENT_SECRET.equals(labels.get(LabelKeys.COMPONENT));
  }

  public static boolean isReference(EnvVar variable) {
    return variable.getValueFrom() != null && variable.getValueFrom().getSecretKeyRef() != null;
  }

  /** The Secrets in use. The operator writes only their metadata. */
  public static List<Secret> desired(
      Observed observed, List<ControllerRevision> revisions, List<PodSpec> jobs) {
    var used = new HashSet<String>();
    used.addAll(names(observed.spec().secretEnv()));
    Optional.ofNullable(observed.spec().source().git())
        .map(GitSource::secret)
        .ifPresent(token -> used.add(token.name()));
    used.addAll(files(observed.spec()));
    revisions.forEach(
        revision -> used.addAll(names(AgentRevision.read(revision).content().secretEnv())));
    observed.podsOf(Labels.COMPONENT_AGENT).forEach(pod -> used.addAll(names(pod.getSpec())));
    jobs.forEach(pod -> used.addAll(names(pod)));
    jobs.forEach(pod -> used.addAll(mounted(pod)));
    return observed.secrets().stream()
        .filter(secret -> holdsVariable(secret) && used.contains(secret.getMetadata().getName()))
        .map(secret -> owned(observed, secret))
        .toList();
  }

  /** The files that were in use and are no longer desired. No pruning finds them by an owner. */
  public static List<Secret> replacedFiles(Observed observed, List<HasMetadata> desired) {
    var wanted =
        desired.stream()
            .filter(Secret.class::isInstance)
            .map(secret -> secret.getMetadata().getName())
            .toList();
    return observed.secrets().stream()
        .filter(secret -> holdsVariable(secret) && !secret.isMarkedForDeletion())
        .filter(
            secret -> secret.getMetadata().getAnnotations().containsKey(ObjectAnnotations.RETAIN))
        .filter(secret -> !wanted.contains(secret.getMetadata().getName()))
        .toList();
  }

  /** {@code agent set --from-file} makes these like those of variables. */
  private static List<String> files(AgentSpec spec) {
    var databases = spec.databases();
    var buckets =
        Stream.of(databases.mysql(), databases.mongo(), databases.redis(), databases.postgres())
            .filter(database -> database != null && database.backup() != null)
            .map(database -> database.backup().s3Secret());
    var registries =
        Stream.ofNullable(spec.build())
            .flatMap(build -> Stream.of(build.npmrc(), build.pipConf()))
            .filter(Objects::nonNull)
            .map(SecretKey::name);
    return Stream.concat(buckets, registries).filter(Objects::nonNull).toList();
  }

  private static Secret owned(Observed observed, Secret secret) {
    var metadata = observed.names().metadata(secret.getMetadata().getName());
    // Without the UID, applying would recreate a just-deleted Secret, empty.
    metadata.setUid(secret.getMetadata().getUid());
    if (files(observed.spec()).contains(metadata.getName())) {
      // So it gets no owner, by which an earlier operator would delete it with a bucket's key.
      metadata.setAnnotations(Map.of(ObjectAnnotations.RETAIN, "true"));
    }
    return new SecretBuilder().withMetadata(metadata).build();
  }

  private static List<String> names(Map<String, SecretKey> variables) {
    return variables.values().stream().map(SecretKey::name).toList();
  }

  private static List<String> names(PodSpec pod) {
    return pod.getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .filter(AgentSecrets::isReference)
        .map(variable -> variable.getValueFrom().getSecretKeyRef().getName())
        .toList();
  }

  /** The retry of a restore needs the bucket's key, even if the spec has lost it meanwhile. */
  private static List<String> mounted(PodSpec pod) {
    return pod.getVolumes().stream()
        .map(Volume::getSecret)
        .filter(Objects::nonNull)
        .map(SecretVolumeSource::getSecretName)
        .toList();
  }

  /** Caches only the values that redaction needs. */
  public static void trim(Secret secret) {
    var data = secret.getData();
    boolean isShort =
        data != null && data.values().stream().mapToInt(String::length).sum() <= LONGEST_KEPT;
    if (!isRedacted(secret) || !isShort) {
      secret.setData(null);
    }
  }

  public static Stream<String> values(ObservedJobs observed) {
    return observed.secrets().stream()
        .filter(secret -> isRedacted(secret) && secret.getData() != null)
        .flatMap(secret -> secret.getData().values().stream())
        .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
  }

  private static boolean isRedacted(Secret secret) {
    return holdsVariable(secret)
        || GeneratedSecrets.COMPONENT.equals(Labels.label(secret, LabelKeys.COMPONENT));
  }
}
