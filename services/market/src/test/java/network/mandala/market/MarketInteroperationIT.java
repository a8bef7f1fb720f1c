package network.mandala.market;

import static network.mandala.network.message.MessageType.PROVIDER;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.market.capacity.ClusterCapacity;
import network.mandala.market.job.PlayedOperator;
import network.mandala.network.job.JobKey;
import network.mandala.network.testing.Bodies;
import network.mandala.network.testing.ProviderContract;
import network.mandala.p2p.P2pProgram;
import network.mandala.p2p.PeerId;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The whole market on a real API server, with peers on js-libp2p. The test plays the operator. */
class MarketInteroperationIT extends ProviderContract {
  private static final String SEED = "0a".repeat(32);
  private static final String PROJECT = "interoperation";
  private static final String NAMESPACE = "mandala-project-" + PROJECT;

  @RegisterExtension static final ApiServer API = ApiServer.shared();

  private PlayedOperator operator;
  private MarketProcess market;

  /** The Runner is free, because a job that comes without an offer has no reward. */
  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    operator = new PlayedOperator(API.client(), PROJECT);
    operator.createProjectAndRunner("{inputMillisatoshis: 0, outputMillisatoshis: 0}");
    createNodeWithPods();
    connect(
        List.of(),
        bootstrap -> {
          var client = new KubernetesClientBuilder().withConfig(API.config()).build();
          market =
              new MarketProcess(config(folder, bootstrap), client, Clock.systemUTC(), () -> {});
          market.start();
          return PeerId.of(Ed25519PrivateKey.parse(SEED).publicKey());
        });
  }

  @AfterAll
  void stop() {
    if (market != null) {
      market.close();
    }
  }

  @Override
  protected void complete(String jobId) {
    finish(new JobKey(js.id(), jobId), "Completed");
  }

  @Override
  protected void confirmCancellation(String jobId) {
    var key = new JobKey(js.id(), jobId);
    assertThat(operator.job(key).get().getSpec().cancel()).isTrue();
    finish(key, "Cancelled");
  }

  private void finish(JobKey key, String phase) {
    var members = operator.members(key, "because");
    members.putAll(
        Map.of("cost_satoshis", 0, "started_at", Bodies.now(), "completed_at", Bodies.now()));
    operator.store(
        key,
        "because",
        Map.of("receipt.json", JobReceipt.sign(members, PlayedOperator.KEY).json()));
    operator.report(key, phase, phase);
  }

  @Test
  void announcesWhatTheUnfinishedPodsHaveLeftOfTheNodes() {
    var free = js.awaitMessage(PROVIDER, provider, it -> it.get("free").has("gpus")).get("free");

    assertThat(List.of("cpu_millicores", "memory_bytes", "gpus"))
        .map(member -> free.get(member).asLong())
        .containsExactly(3500L, 7L << 30, 1L);
  }

  @Test
  void knowsTheCapacityOnlyWhileItMayListNodesAndPods() {
    var rule =
        new PolicyRuleBuilder()
            .withApiGroups("")
            .withResources("nodes", "pods")
            .withVerbs("list")
            .build();
    var role =
        API.client()
            .resource(
                new ClusterRoleBuilder()
                    .withNewMetadata()
                    .withName("capacity")
                    .and()
                    .withRules(rule)
                    .build());
    API.client()
        .resource(
            """
         apiVersion: rbac.authorization.k8s.io/v1
         kind: ClusterRoleBinding
         metadata: {name: capacity}
         roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: capacity}
         subjects: [{kind: User, name: market}]
         """)
        .create();
    try (var client = new KubernetesClientBuilder().withConfig(API.configAs("market")).build()) {
      var capacity = new ClusterCapacity(client);
      Callable<Boolean> isKnown =
          () -> {
            capacity.refresh();
            return capacity.free().isPresent();
          };

      role.create();
      eventually().until(isKnown);
      role.delete();
      eventually().until(isKnown, known -> !known);
    }
  }

  private static MarketConfig config(Path folder, String bootstrap) throws IOException {
    var yaml =
        """
        p2pProgram: %s
        keyFile: %s
        pricesFile: %s
        bootstrapPeers: [%s]
        listenAddress: /ip4/127.0.0.1/tcp/0
        health: {port: 0}
        bridge: {url: "https://bridge.test"}
        gpus: [nvidia.com/gpu]
        announceCapacity: true
        sharedProjects: [%s]
        policy: {minPriceSatoshis: 0, postpaidProject: %<s}
        """
            .formatted(
                P2pProgram.find(),
                Files.writeString(folder.resolve("key"), SEED),
                Files.writeString(folder.resolve("prices.json"), "{\"version\": 1}"),
                bootstrap,
                PROJECT);
    return ConfigReader.load(
        Files.writeString(folder.resolve("market.yaml"), yaml), Map.of(), MarketConfig::read);
  }

  /** Of the three pods, only the first holds anything. */
  private static void createNodeWithPods() {
    var client = API.client();
    client
        .resource(
            """
            apiVersion: v1
            kind: Node
            metadata: {name: one}
            status:
              allocatable: {cpu: "4", memory: 8Gi, nvidia.com/gpu: "2", pods: "10"}
              conditions: [{type: Ready, status: "True"}]
            """)
        .create();
    var merge = PatchContext.of(PatchType.JSON_MERGE);
    // A new node is tainted until its kubelet is ready.
    client.nodes().withName("one").patch(merge, "{\"spec\": {\"taints\": null}}");
    client
        .resource("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default}")
        .inNamespace(NAMESPACE)
        .create();
    Map.of("running", "one", "finished", "one", "unscheduled", "")
        .forEach(
            (name, node) ->
                client
                    .resource(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: %s}
                        spec:
                          nodeName: "%s"
                          containers:
                            - {name: a, image: a, resources: {limits: {cpu: 500m, memory: 1Gi, nvidia.com/gpu: "1"}}}
                        """
                            .formatted(name, node))
                    .inNamespace(NAMESPACE)
                    .create());
    client
        .pods()
        .inNamespace(NAMESPACE)
        .withName("finished")
        .subresource("status")
        .patch(merge, "{\"status\": {\"phase\": \"Succeeded\"}}");
  }
}
