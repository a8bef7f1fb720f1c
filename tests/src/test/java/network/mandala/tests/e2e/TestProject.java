package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import network.mandala.crds.Api;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A project of a test class: made before its first test, deleted after its last one, with all
 * others whose names begin like its own.
 */
final class TestProject implements BeforeAllCallback, AfterAllCallback {

  static final Set<String> NAMES = ConcurrentHashMap.newKeySet();

  private final String name;

  /** {@code word} tells a person who looks at the cluster which test it belongs to. */
  TestProject(String word) {
    var random = new byte[3];
    ThreadLocalRandom.current().nextBytes(random);
    this.name = "t-" + word + "-" + HexFormat.of().formatHex(random);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    mandala("project", "create", name).ok();
    NAMES.add(name);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    delete(name);
    // JUnit closes the store after all callbacks, so the projects of a class go at the same time.
    AutoCloseable deletion =
        () ->
            TestCluster.await()
                .alias(name + " is deleted")
                .until(() -> projects(name), List::isEmpty);
    context.getStore(ExtensionContext.Namespace.create(TestProject.class)).put(name, deletion);
  }

  /** Starts the deletion of the projects whose names begin with the prefix. */
  static void delete(String prefix) {
    projects(prefix).forEach(project -> TestCluster.client().resource(project).delete());
  }

  private static List<Project> projects(String prefix) {
    return TestCluster.client().resources(Project.class).list().getItems().stream()
        .filter(project -> project.getMetadata().getName().startsWith(prefix))
        .toList();
  }

  String name() {
    return name;
  }

  String namespace() {
    return "mandala-project-" + name;
  }

  /** The value of the TXT record by which a domain is proved to be the project's. */
  String domainProof() {
    var status = TestCluster.client().resources(Project.class).withName(name).get().getStatus();
    return "mandala-project-verification=" + status.projectId() + ":agent";
  }

  Resource<Agent> agent(String agent) {
    return TestCluster.client().resources(Agent.class).inNamespace(namespace()).withName(agent);
  }

  /** All of an agent, its databases' too; of some that end the cluster knows for a while. */
  List<Pod> pods(String agent) {
    return TestCluster.client()
        .pods()
        .inNamespace(namespace())
        .withLabel("mandala.network/agent", agent)
        .list()
        .getItems();
  }

  /** The condition once it has this reason; its message is what a person reads. */
  Condition awaitReason(String agent, String type, String reason) {
    return awaitReason(agent, type, reason, TestCluster.WAIT_LIMIT);
  }

  Condition awaitReason(String agent, String type, String reason, Duration limit) {
    try {
      return TestCluster.await(agent(agent)::get, reason)
          .atMost(limit)
          .until(
              () -> condition(agent, type),
              condition -> condition != null && reason.equals(condition.getReason()));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          "agent %s of %s has not %s with reason %s, but %s"
              .formatted(agent, name, type, reason, condition(agent, type)),
          e);
    }
  }

  /** Returns the body once the agent's URL says these words, unless the agent fails first. */
  String awaitWords(String agent, String url, String words) {
    return Web.awaitWords(TestCluster.await(agent(agent)::get), url, words);
  }

  /** Null while the agent has no such condition. */
  Condition condition(String agent, String type) {
    var found = agent(agent).get();
    return found == null || found.getStatus() == null
        ? null
        : found.getStatus().conditions().stream()
            .filter(condition -> condition.getType().equals(type))
            .findFirst()
            .orElse(null);
  }

  /** Applies an Agent as a tenant with kubectl does. */
  void apply(String agent, String spec) {
    apply(agent, spec, Map.of());
  }

  /** Applies what the admission webhook would reject, as if it were away. */
  void applyUnchecked(String agent, String spec) {
    apply(agent, spec, Map.of(ResourceAnnotations.ADMISSION, Api.ADMISSION_WARN));
  }

  private void apply(String agent, String spec, Map<String, String> annotations) {
    var manifest =
        Map.of(
            "apiVersion",
            "mandala.network/v1alpha1",
            "kind",
            "Agent",
            "metadata",
            Map.of("name", agent, "namespace", namespace(), "annotations", annotations),
            "spec",
            Serialization.unmarshal(spec, Map.class));
    try (var tenant = RoleKubeconfig.client(name, "edit")) {
      tenant
          .genericKubernetesResources("mandala.network/v1alpha1", "Agent")
          .inNamespace(namespace())
          .load(
              new java.io.ByteArrayInputStream(
                  Serialization.asYaml(manifest).getBytes(java.nio.charset.StandardCharsets.UTF_8)))
          .serverSideApply();
    }
  }
}
