package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.operator.agent.decide.release.HiddenSecret;
import network.mandala.operator.build.BuildVariables;
import network.mandala.operator.project.EgressPolicies;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Labels;

/**
 * Puts finished pod templates behind their agent's proxy, so that no builder of pods has to know
 * about it.
 */
public record RestrictedPods(EgressProxy proxy) {

  private static final String VOLUME = "egress";
  private static final String FOLDER = "/etc/mandala/egress";
  private static final String BUNDLE = FOLDER + "/ca.crt";
  private static final List<String> MORE_TRUST_VARIABLES =
      List.of("CURL_CA_BUNDLE", "GIT_SSL_CAINFO", "AWS_CA_BUNDLE", "DENO_CERT");

  /** Builds, database servers and backups have policies of their own. */
  public static boolean includes(ObjectMeta pod) {
    return Set.of(
            Labels.COMPONENT_AGENT,
            Labels.COMPONENT_FRONTEND,
            PodLabels.COMPONENT_RELEASE,
            PodLabels.COMPONENT_ONE_OFF)
        .contains(pod.getLabels().getOrDefault(LabelKeys.COMPONENT, ""));
  }

  /** A pod from which the secret is hidden has its placeholder in this annotation. */
  public static String annotation(HiddenSecret secret) {
    return ObjectAnnotations.PLACEHOLDER_PREFIX + Hashes.hex(secret.rule().name(), 8);
  }

  public static boolean runsProgram(PodSpec pod) {
    return pod.getContainers().getFirst().getName().equals(AgentPod.CONTAINER);
  }

  /** Changes the template. A frontend and a database's tools are told of no proxy. */
  public void restrict(PodTemplateSpec template) {
    template.setMetadata(
        template.getMetadata().edit().addToLabels(LabelKeys.EGRESS, Labels.RESTRICTED).build());
    var pod = template.getSpec();
    if (!runsProgram(pod)) {
      return;
    }
    var mount = new VolumeMountBuilder().withName(VOLUME).withMountPath(FOLDER);
    var program = pod.getContainers().getFirst();
    pod.getInitContainers()
        .addFirst(
            proxy
                .container("await", proxy.agent().egressService(), BUNDLE)
                .withResources(program.getResources())
                .withVolumeMounts(mount.build())
                .build());
    pod.getVolumes()
        .add(
            new VolumeBuilder()
                .withName(VOLUME)
                .withNewEmptyDir()
                .withSizeLimit(Quantity.parse("8Mi"))
                .endEmptyDir()
                .build());
    program.getVolumeMounts().add(mount.withReadOnly(true).build());

    var variables = proxyVariables(pod);
    for (var secret : proxy.secrets()) {
      namesOf(secret, program).forEach(name -> variables.put(name, secret.placeholder()));
      hideFiles(secret, template);
    }
    // They come first, since later variables may refer to them.
    program.setEnv(
        Stream.concat(
                variables.entrySet().stream()
                    .map(it -> new EnvVar(it.getKey(), it.getValue(), null)),
                program.getEnv().stream().filter(it -> !variables.containsKey(it.getName())))
            .toList());
  }

  private Map<String, String> proxyVariables(PodSpec pod) {
    var direct =
        new ArrayList<>(List.of("localhost", "127.0.0.1", "::1", ".svc", ".cluster.local"));
    Optional.ofNullable(URI.create(proxy.settings().modelsUrl()).getHost()).ifPresent(direct::add);
    pod.getHostAliases().forEach(alias -> direct.addAll(alias.getHostnames()));
    var variables = new TreeMap<>(Map.of("NODE_USE_ENV_PROXY", "1"));
    for (var name : List.of("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy")) {
      variables.put(
          name, "http://" + proxy.agent().egressService() + ":" + EgressPolicies.PROXY_PORT);
    }
    List.of("NO_PROXY", "no_proxy").forEach(name -> variables.put(name, String.join(",", direct)));
    if (!proxy.secrets().isEmpty()) {
      Stream.concat(BuildVariables.TRUST_VARIABLES.stream(), MORE_TRUST_VARIABLES.stream())
          .forEach(name -> variables.put(name, BUNDLE));
    }
    return variables;
  }

  /** Returns every variable that would hold the value, also by a reference or through envFrom. */
  private static List<String> namesOf(HiddenSecret secret, Container program) {
    var names =
        new ArrayList<>(
            program.getEnv().stream().filter(secret::isReadBy).map(EnvVar::getName).toList());
    // Also if the spec lacks it, because envFrom or an older release may have it.
    names.add(secret.rule().name());
    for (var whole : program.getEnvFrom()) {
      secret.sources().stream()
          .filter(
              source ->
                  whole.getSecretRef() != null
                      && source.name().equals(whole.getSecretRef().getName()))
          .forEach(source -> names.add(source.key()));
    }
    return names;
  }

  /** A file that would hold the value gets the placeholder from an annotation of its pod. */
  private static void hideFiles(HiddenSecret secret, PodTemplateSpec template) {
    var annotation = annotation(secret);
    template.setMetadata(
        template.getMetadata().edit().addToAnnotations(annotation, secret.placeholder()).build());
    for (var files :
        template.getSpec().getVolumes().stream()
            .map(Volume::getProjected)
            .filter(Objects::nonNull)
            .toList()) {
      for (var source :
          files.getSources().stream()
              .map(VolumeProjection::getSecret)
              .filter(Objects::nonNull)
              .toList()) {
        for (var item : List.copyOf(source.getItems())) {
          if (secret.sources().contains(new SecretKey(source.getName(), item.getKey()))
              || secret.files().stream()
                  .anyMatch(path -> item.getPath().equals(MountedFiles.FILES + path))) {
            source.getItems().remove(item);
            files.getSources().add(fileOf(annotation, item.getPath()));
          }
        }
      }
      // Without items, Kubernetes would mount the whole Secret.
      files
          .getSources()
          .removeIf(
              source -> source.getSecret() != null && source.getSecret().getItems().isEmpty());
    }
  }

  private static VolumeProjection fileOf(String annotation, String path) {
    return new VolumeProjectionBuilder()
        .withNewDownwardAPI()
        .addNewItem()
        .withPath(path)
        .withNewFieldRef("v1", "metadata.annotations['" + annotation + "']")
        .endItem()
        .endDownwardAPI()
        .build();
  }
}
