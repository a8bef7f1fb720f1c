package network.mandala.operator.agent.decide.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.reference.SecretKey;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.release.HiddenSecret;
import network.mandala.operator.image.PullPolicy;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.RestrictedSecurityContext;
import network.mandala.pricing.Shares;

/**
 * The objects of an agent's egress proxy. It has a pod of its own, because a sidecar would share
 * its network rights with the program.
 *
 * <p>A shared proxy would hold everybody's secrets. The program ships in the activator's image,
 * which every installation has.
 */
public record EgressProxy(
    AgentNames agent, AgentSettings settings, List<String> hosts, List<HiddenSecret> secrets) {

  public static final String CONTAINER = "egress";

  private static final String SEED = "MANDALA_AUTHORITY_SEED";
  private static final long USER = 65532;

  /**
   * @param seed of its certificate authority; an existing Secret keeps its own
   */
  public List<HasMetadata> desired(String runtimeClass, int replicas, String seed) {
    var authority =
        new SecretBuilder()
            .withNewMetadataLike(agent.metadata(name()))
            .addToAnnotations(ObjectAnnotations.CREATE_ONCE, "true")
            .endMetadata()
            .addToData(
                SEED, Base64.getEncoder().encodeToString(seed.getBytes(StandardCharsets.US_ASCII)))
            .build();
    return List.of(
        authority, policy(), deployment(runtimeClass, replicas), AgentService.ofEgressProxy(agent));
  }

  /** It changes with the hosts and with each secret. */
  public String version() {
    return Hashes.hex(Json.text(environment()), 16);
  }

  /** Returns a container that runs the program of services/egress. */
  ContainerBuilder container(String... arguments) {
    return new ContainerBuilder()
        .withName(CONTAINER)
        .withImage(settings.images().activator())
        .withImagePullPolicy(PullPolicy.IF_NOT_PRESENT)
        .withCommand("/opt/mandala/bin/egress")
        .withArgs(arguments)
        .withNewResources()
        .addToRequests("cpu", Quantity.parse(Shares.EGRESS_PROXY_CPU))
        .addToRequests("memory", Quantity.parse(Shares.EGRESS_PROXY_MEMORY))
        .addToLimits("memory", Quantity.parse(Shares.EGRESS_PROXY_MEMORY_LIMIT))
        .endResources()
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(
            RestrictedSecurityContext.container()
                .withRunAsUser(USER)
                .withRunAsNonRoot(true)
                .withReadOnlyRootFilesystem(true)
                .build());
  }

  private String name() {
    return AgentNames.egressProxyOf(agent.name());
  }

  /**
   * It names no port, so that only a caller's own policy closes the one that its first container
   * probes.
   */
  private NetworkPolicy policy() {
    return new NetworkPolicyBuilder()
        .withMetadata(agent.metadata(name()))
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(agent.selector(PodLabels.COMPONENT_EGRESS))
        .endPodSelector()
        .withPolicyTypes("Ingress")
        .addNewIngress()
        .addNewFrom()
        .withNewPodSelector()
        .addToMatchLabels(LabelKeys.AGENT, agent.name())
        .addToMatchLabels(LabelKeys.EGRESS, Labels.RESTRICTED)
        .addNewMatchExpression()
        .withKey(LabelKeys.COMPONENT)
        .withOperator("NotIn")
        .withValues(Labels.COMPONENT_FRONTEND)
        .endMatchExpression()
        .endPodSelector()
        .endFrom()
        .endIngress()
        .endSpec()
        .build();
  }

  /** The old pod ends first, so a removed host closes even if no new pod can start. */
  private Deployment deployment(String runtimeClass, int replicas) {
    var labels = Labels.ofAgent(agent.project(), agent.name());
    labels.put(LabelKeys.COMPONENT, PodLabels.COMPONENT_EGRESS);
    labels.put(LabelKeys.EGRESS, Labels.PROXY);
    return new DeploymentBuilder()
        .withMetadata(agent.metadata(name()))
        .withNewSpec()
        .withReplicas(replicas)
        .withRevisionHistoryLimit(1)
        .withProgressDeadlineSeconds((int) settings.rolloutTimeout().toSeconds())
        .withNewStrategy()
        .withType("Recreate")
        .endStrategy()
        .withNewSelector()
        .withMatchLabels(agent.selector(PodLabels.COMPONENT_EGRESS))
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .addToAnnotations(ObjectAnnotations.EGRESS_VERSION, version())
        .endMetadata()
        .withSpec(pod(runtimeClass))
        .endTemplate()
        .endSpec()
        .build();
  }

  /**
   * It has no probe, which would add a second to each waking: it listens at once, and its callers
   * wait for that.
   */
  private PodSpec pod(String runtimeClass) {
    return new PodSpecBuilder()
        .withServiceAccountName("agent")
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withHostname(agent.egressService())
        .withTerminationGracePeriodSeconds(5L)
        .withRuntimeClassName(runtimeClass.isEmpty() ? null : runtimeClass)
        .withSecurityContext(RestrictedSecurityContext.pod().build())
        .withContainers(
            container("serve")
                .withEnv(environment())
                .addNewVolumeMount()
                .withName("trust")
                .withMountPath(ContainerEnvironment.TRUST_FOLDER)
                .withReadOnly(true)
                .endVolumeMount()
                .build())
        .addNewVolume()
        .withName("trust")
        .withNewConfigMap()
        .withName("mandala-trust")
        .withOptional(true)
        .endConfigMap()
        .endVolume()
        .build();
  }

  private List<EnvVar> environment() {
    var rules =
        Json.object()
            .put("agent", agent.name())
            .put("namespace", agent.namespace())
            .putPOJO("hosts", hosts);
    var variables = new ArrayList<EnvVar>();
    for (var secret : secrets) {
      rules
          .withArrayProperty("secrets")
          .add(
              Json.PLAIN
                  .<ObjectNode>valueToTree(secret.rule())
                  .put("placeholder", secret.placeholder()));
      var name = "MANDALA_SECRET_" + secret.rule().name();
      if (secret.current() != null) {
        variables.add(reference(name, secret.current()));
      } else if (secret.text() != null && !secret.text().isEmpty()) {
        variables.add(new EnvVar(name, secret.text().replace("$", "$$"), null));
      }
    }
    variables.add(new EnvVar("MANDALA_EGRESS", Json.text(rules), null));
    variables.add(reference(SEED, new SecretKey(name(), SEED)));
    variables.add(new EnvVar("SSL_CERT_DIR", ContainerEnvironment.TRUST_FOLDER, null));
    variables.add(new EnvVar("GOMAXPROCS", "2", null));
    variables.add(new EnvVar("GOMEMLIMIT", "100MiB", null));
    return variables;
  }

  private static EnvVar reference(String name, SecretKey source) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withNewSecretKeyRef(source.key(), source.name(), null)
        .endValueFrom()
        .build();
  }
}
