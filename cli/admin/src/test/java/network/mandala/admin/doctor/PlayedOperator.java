package network.mandala.admin.doctor;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.usage.Reading;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.testing.TestResources;
import network.mandala.http.Json;
import network.mandala.ledger.Fixtures;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.debit.DebitWindow;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.registry.PushAccess;

/** Writes the statuses and charges of a cluster on which some things work. No pod runs. */
final class PlayedOperator implements AutoCloseable {
  private static final Map<String, List<String>> FAILURES =
      Map.of(
          "app", List.of("BuildFailed", "toomanyrequests"),
          "dockerfile",
              List.of("BuildFailed", "The Dockerfile build failed: mount: permission denied"),
          "volume", List.of("StorageUnavailable", "unbound"),
          "database", List.of("StorageUnavailable", "unbound"),
          "postgres", List.of("DatabaseFailed", "could not look up effective user ID"),
          "peer", List.of("CrashLooping", "exec format error"));

  /** All that were pushed, by name. */
  final Map<String, AgentSpec> agents = new ConcurrentHashMap<>();

  private final KubernetesClient client;
  private final Ledger ledger;
  private final String registry;
  private final String agentUrl;
  private final List<SharedIndexInformer<?>> informers = new ArrayList<>();

  PlayedOperator(KubernetesClient client, Ledger ledger, String registry, String agentUrl) {
    this.client = client;
    this.ledger = ledger;
    this.registry = registry;
    this.agentUrl = agentUrl;
    on(Project.class, this::open, this::reportBalance);
    on(Agent.class, this::start, _ -> {});
    on(Runner.class, runner -> status(runner, Map.of("conditions", ready("Serving"))), _ -> {});
    on(InferenceJob.class, job -> status(job, Map.of("phase", "Completed")), _ -> {});
  }

  private void open(Project project) {
    var name = project.getMetadata().getName();
    var namespace = Namespaces.ofProject(name);
    ledger
        .projects()
        .register(
            new LedgerProject(name, name, namespace, name, Network.MAIN, List.of(), Contacts.NONE));
    client.resource(TestResources.namespace(namespace)).create();
    client
        .resource(
            TestResources.secret(
                namespace,
                PushAccess.SECRET,
                Map.of("host", registry, "insecure", "true", "username", "u", "password", "p")))
        .create();
    status(
        project,
        Map.of("projectId", name, "balance", Map.of("satoshis", 0), "conditions", ready("Ready")));
  }

  /** With each heartbeat. */
  private void reportBalance(Project project) {
    long satoshis = ledger.accounts().balance(project.getMetadata().getName()).value();
    status(project, Map.of("balance", Map.of("satoshis", satoshis)));
  }

  private void start(Agent agent) {
    var name = agent.getMetadata().getName();
    agents.put(name, agent.getSpec());
    var failure = FAILURES.get(name);
    var conditions =
        failure == null ? ready("Running") : condition("False", failure.get(0), failure.get(1));
    status(agent, Map.of("url", agentUrl, "conditions", conditions));
    if (name.equals(ChargeCheck.AGENT)) {
      charge(ledger, Namespaces.projectOf(agent.getMetadata().getNamespace()).orElseThrow());
    }
  }

  /** A core-hour and a GiB-hour: 18,000 satoshis. */
  static void charge(Ledger ledger, String projectId) {
    var readings =
        List.of(
            new Reading(Fixtures.CPU, 3_600_000_000L, ""),
            new Reading(Fixtures.MEMORY, 3600L << 30, ""));
    ledger
        .debits(Fixtures.NODE_KEY)
        .charge(List.of(new DebitWindow(projectId, Fixtures.window(0), readings)));
  }

  private static List<Map<String, String>> ready(String reason) {
    return condition("True", reason, "");
  }

  private static List<Map<String, String>> condition(String status, String reason, String message) {
    var now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    return List.of(
        Map.of(
            "type",
            "Ready",
            "status",
            status,
            "reason",
            reason,
            "message",
            message,
            "lastTransitionTime",
            now));
  }

  void status(HasMetadata object, Map<String, ?> status) {
    client
        .resource(object)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("status", status)));
  }

  private <T extends HasMetadata> void on(Class<T> type, Consumer<T> added, Consumer<T> changed) {
    informers.add(
        client
            .resources(type)
            .inAnyNamespace()
            .inform(
                new ResourceEventHandler<>() {
                  @Override
                  public void onAdd(T object) {
                    added.accept(object);
                  }

                  @Override
                  public void onUpdate(T before, T object) {
                    changed.accept(object);
                  }

                  @Override
                  public void onDelete(T object, boolean stateUnknown) {}
                }));
  }

  @Override
  public void close() {
    informers.forEach(SharedIndexInformer::close);
  }
}
