package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentBuild;
import network.mandala.crds.reference.SecretKey;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.agent.decide.release.GeneratedSecrets;
import network.mandala.operator.agent.decide.release.HiddenSecret;
import network.mandala.operator.image.PullPolicy;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/**
 * The one-off pod of an export or an import. It has the agent's volume, and the secrets that the
 * program and its build can read. It runs our image, because the agent's may have no tools.
 *
 * @param image the builder's
 * @param group of the pods that must share a node; may be empty
 */
public record VolumeJob(
    Agent agent,
    AgentNames names,
    ProjectGate.Open project,
    String image,
    String claim,
    String group,
    List<HiddenSecret> hidden) {
  private static final long USER = 65532;
  private static final String MOUNT = "/volume";
  private static final Quantity MEMORY = Quantity.parse("192Mi");

  public Job desired(OneOff request) {
    var shared = new SharedVolumes(Map.of(), group, false);
    var container = container();
    var pod =
        new PodSpecBuilder()
            .withServiceAccountName("agent")
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withRuntimeClassName(
                project.runtimeClassName().isEmpty() ? null : project.runtimeClassName())
            .withHostUsers(isRoot() ? Boolean.FALSE : null)
            .withSecurityContext(users());
    if (agent.getSpec().storage() != null) {
      container.addNewVolumeMount().withName("data").withMountPath(MOUNT).endVolumeMount();
      pod.withAffinity(shared.isInGroup() ? shared.affinity() : OneOffJob.nearProgram(names))
          .addNewVolume()
          .withName("data")
          .withNewPersistentVolumeClaim(claim, null)
          .endVolume();
    }
    return OneOffJob.of(
        names, request, pod.withContainers(container.build()).build(), shared.labels());
  }

  /**
   * Root of a user namespace reads every file, and gives it any owner that such a namespace has. An
   * agent that declines one may have a volume that cannot be mounted in one.
   */
  private boolean isRoot() {
    return agent.getSpec().storage() != null
        && !Objects.equals(agent.getSpec().userNamespace(), false)
        && project.runtimeClassName().isEmpty()
        && switch (project.userNamespaces()) {
          case NONE -> false;
          case ON_REQUEST -> UserNamespace.of(agent).orElse(false);
          case BY_DEFAULT ->
              Stream.of(agent.getSpec().runAsUser(), agent.getSpec().runAsGroup())
                  .noneMatch(id -> id != null && id > UserNamespace.HIGHEST_ID);
        };
  }

  private PodSecurityContext users() {
    var pod = RestrictedSecurityContext.pod();
    return isRoot()
        ? pod.withRunAsUser(0L).withRunAsGroup(0L).build()
        : pod.withRunAsNonRoot(true)
            .withRunAsUser(
                Optional.ofNullable(agent.getSpec().runAsUser()).filter(id -> id != 0).orElse(USER))
            .withRunAsGroup(Objects.requireNonNullElse(agent.getSpec().runAsGroup(), USER))
            .withFsGroup(USER)
            .withFsGroupChangePolicy("OnRootMismatch")
            .build();
  }

  private ContainerBuilder container() {
    return new ContainerBuilder()
        .withName("tools")
        .withImage(image)
        .withImagePullPolicy(PullPolicy.IF_NOT_PRESENT)
        .withEnv(new EnvVar(VolumeTools.FOLDER, MOUNT, null))
        .addAllToEnv(
            secrets()
                .filter(variable -> hidden.stream().noneMatch(it -> it.isReadBy(variable)))
                .toList())
        .addAllToEnv(masks())
        .withEnvFrom(
            agent.getSpec().envFrom().stream()
                .map(
                    source ->
                        ContainerEnvironment.envFrom(source)
                            .edit()
                            .withPrefix(VolumeTools.SOURCE_PREFIX)
                            .build())
                .toList())
        .withNewResources()
        .addToRequests("cpu", Quantity.parse("50m"))
        .addToRequests("memory", MEMORY)
        .addToLimits("memory", MEMORY)
        .endResources()
        .withSecurityContext(
            (isRoot() ? UserNamespace.container() : RestrictedSecurityContext.container())
                .withReadOnlyRootFilesystem(true)
                .build());
  }

  private Stream<EnvVar> secrets() {
    var keys = new TreeMap<String, SecretKey>();
    GeneratedSecrets.withGiven(agent)
        .forEach((name, key) -> keys.put(VolumeTools.SECRET_PREFIX + name, key));
    var build = Optional.ofNullable(agent.getSpec().build());
    build
        .map(AgentBuild::npmrc)
        .ifPresent(key -> keys.put(VolumeTools.BUILD_PREFIX + "npmrc", key));
    build
        .map(AgentBuild::pipConf)
        .ifPresent(key -> keys.put(VolumeTools.BUILD_PREFIX + "pipConf", key));
    return keys.entrySet().stream()
        .map(
            entry ->
                new EnvVarBuilder()
                    .withName(entry.getKey())
                    .withNewValueFrom()
                    .withNewSecretKeyRef(entry.getValue().key(), entry.getValue().name(), null)
                    .endValueFrom()
                    .build());
  }

  /** They cover what {@code spec.envFrom} may bring of a hidden secret. */
  private List<EnvVar> masks() {
    return hidden.stream()
        .flatMap(
            it ->
                Stream.concat(
                    Stream.of(it.rule().name()), it.sources().stream().map(SecretKey::key)))
        .distinct()
        .sorted()
        .map(name -> new EnvVar(VolumeTools.SOURCE_PREFIX + name, VolumeTools.HIDDEN, null))
        .toList();
  }
}
