package network.mandala.operator.database;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.DatabaseAuthentication;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Labels;

/** The database server. A StatefulSet never runs two pods on the same volume. */
public final class DatabaseStatefulSet {

  static final String CONTAINER = "database";

  private static final long GRACE_SECONDS = 60;
  private static final int SECONDS_TO_PROBE = 5;

  /** Allows half an hour for crash recovery. */
  private static final int STARTUP_PROBES = 900;

  private DatabaseStatefulSet() {}

  static StatefulSet desired(DatabaseInput input) {
    var annotations = new TreeMap<String, String>();
    if (!input.rotation().isEmpty()) {
      annotations.put(ObjectAnnotations.ROTATION, input.rotation());
    }
    if (!input.restored().isEmpty()) {
      annotations.put(ObjectAnnotations.RESTORED, input.restored());
    }
    return new StatefulSetBuilder()
        .withMetadata(input.metadata(input.name(), Labels.COMPONENT_DATABASE))
        .withNewSpec()
        .withServiceName(input.name())
        .withReplicas(input.stopped() ? 0 : 1)
        .withRevisionHistoryLimit(1)
        // Otherwise a pod that never becomes ready blocks its own replacement.
        .withPodManagementPolicy("Parallel")
        .withNewSelector()
        .withMatchLabels(input.selector())
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(input.labels(Labels.COMPONENT_DATABASE))
        .addToLabels(input.isPasswordless() ? Map.of(LabelKeys.PASSWORDLESS, "true") : Map.of())
        .withAnnotations(annotations.isEmpty() ? null : annotations)
        .endMetadata()
        .withSpec(pod(input))
        .endTemplate()
        .endSpec()
        .build();
  }

  /** The restore that last restarted the server; empty if none did. */
  public static String restoredOf(StatefulSet server) {
    return podAnnotation(server, ObjectAnnotations.RESTORED);
  }

  /** The rotation that its pods start with; empty if there was none. */
  public static String rotationOf(StatefulSet server) {
    return podAnnotation(server, ObjectAnnotations.ROTATION);
  }

  /** The memory that its pods start with. */
  public static Quantity memoryOf(StatefulSet server) {
    var container = server.getSpec().getTemplate().getSpec().getContainers().getFirst();
    return container.getResources().getLimits().get("memory");
  }

  /** Whether its pods ask for the password. */
  public static DatabaseAuthentication authenticationOf(StatefulSet server) {
    return server
            .getSpec()
            .getTemplate()
            .getMetadata()
            .getLabels()
            .containsKey(LabelKeys.PASSWORDLESS)
        ? DatabaseAuthentication.NONE
        : DatabaseAuthentication.PASSWORD;
  }

  /** Whether the spec asks for nothing that would restart this server. */
  public static boolean hasSettingsOf(StatefulSet server, DatabaseEngine engine, Database spec) {
    return memoryOf(server).compareTo(DatabaseInput.memory(engine, spec)) == 0
        && authenticationOf(server)
            == Objects.requireNonNullElse(spec.authentication(), DatabaseAuthentication.PASSWORD);
  }

  /** The claim that the pod of a server mounts, unless it is the chosen one. */
  public static Optional<String> otherClaim(PodSpec pod, String chosen) {
    return pod.getVolumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
        .map(PersistentVolumeClaimVolumeSource::getClaimName)
        .filter(claim -> !claim.equals(chosen))
        .findFirst();
  }

  /** Whether the pod of the current template is ready. */
  public static boolean isRolledOut(StatefulSet server) {
    var status = server.getStatus();
    return status != null
        && Objects.equals(status.getObservedGeneration(), server.getMetadata().getGeneration())
        && Stream.of(status.getReadyReplicas(), status.getUpdatedReplicas())
            .allMatch(count -> count != null && count > 0)
        && Objects.equals(status.getReplicas(), status.getUpdatedReplicas());
  }

  private static String podAnnotation(StatefulSet server, String key) {
    var template = server.getSpec().getTemplate().getMetadata();
    return template == null || template.getAnnotations() == null
        ? ""
        : template.getAnnotations().getOrDefault(key, "");
  }

  private static PodSpec pod(DatabaseInput input) {
    var container =
        DatabasePod.container(input, CONTAINER, input.engine().script().start())
            .addToEnv(
                new EnvVar(
                    "DATABASE_CACHE_BYTES",
                    DatabasePod.bytes(
                        input.memory(), input.engine() == DatabaseEngine.REDIS ? "0.6" : "0.25"),
                    null))
            .addAllToEnv(
                input.isPasswordless()
                    ? List.of(new EnvVar("DATABASE_PASSWORDLESS", "true", null))
                    : List.of())
            .addAllToEnv(
                input.restored().isEmpty()
                    ? List.of()
                    : List.of(new EnvVar("RESTORED", input.restored(), null)))
            .addNewPort()
            .withContainerPort(input.engine().port())
            .withProtocol("TCP")
            .endPort()
            .withStartupProbe(
                answers(input).withPeriodSeconds(2).withFailureThreshold(STARTUP_PROBES).build())
            .withReadinessProbe(
                listens(input).withPeriodSeconds(10).withFailureThreshold(3).build())
            .withLivenessProbe(listens(input).withPeriodSeconds(20).withFailureThreshold(6).build())
            .addToVolumeMounts(DatabasePod.mount("data", "/data"))
            .build();
    return DatabasePod.pod(input)
        .withTerminationGracePeriodSeconds(GRACE_SECONDS)
        // A replica set must find its member before the Service leads to it.
        .withHostAliases(
            input.engine() == DatabaseEngine.MONGO
                ? List.of(new HostAlias(List.of(input.name()), "127.0.0.1"))
                : List.of())
        .withInitContainers(input.claims().importsDump() ? List.of(importer(input)) : List.of())
        .withContainers(container)
        .addToVolumes(DatabasePod.claim("data", input.claims().data()))
        .build();
  }

  /** Not part of the server's start, whose probe would end a long import. */
  private static Container importer(DatabaseInput input) {
    return DatabasePod.container(input, "import", input.engine().script().importDump())
        .addToVolumeMounts(DatabasePod.mount("data", "/data"))
        .build();
  }

  private static ProbeBuilder answers(DatabaseInput input) {
    return new ProbeBuilder()
        .withNewExec()
        .withCommand("/bin/sh", "-c", input.engine().script().probe())
        .endExec()
        .withTimeoutSeconds(SECONDS_TO_PROBE);
  }

  /** A TCP probe starts no client, and does not fail when the server is busy. */
  private static ProbeBuilder listens(DatabaseInput input) {
    return new ProbeBuilder()
        .withNewTcpSocket()
        .withNewPort(input.engine().port())
        .endTcpSocket()
        .withTimeoutSeconds(SECONDS_TO_PROBE);
  }
}
