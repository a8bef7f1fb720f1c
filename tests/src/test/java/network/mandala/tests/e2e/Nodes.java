package network.mandala.tests.e2e;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;

/** What a provider does to the nodes of the local cluster, and what happens to them. */
final class Nodes {
  static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

  private Nodes() {}

  static List<String> names() {
    return TestCluster.client().nodes().list().getItems().stream()
        .map(node -> node.getMetadata().getName())
        .toList();
  }

  /** Returns the new node's name. */
  static String add() {
    var before = names();
    script("count", String.valueOf(before.size() + 1));
    return names().stream().filter(name -> !before.contains(name)).findFirst().orElseThrow();
  }

  static void script(String action, String argument) {
    CommandLine.run(CommandLine.CHECKOUT.resolve("cluster/nodes.sh").toString(), action, argument)
        .ok();
  }

  static void drain(String node) {
    kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=5m");
  }

  /** Pods that are made meanwhile start on one of these nodes. */
  static void onlyOn(List<String> nodes, Runnable action) {
    var others = names().stream().filter(name -> !nodes.contains(name)).toList();
    others.forEach(name -> kubectl("cordon", name));
    try {
      action.run();
    } finally {
      others.forEach(name -> kubectl("uncordon", name));
    }
  }

  /** Replaces a pod of Mandala's with one on that node. */
  static void move(Pod pod, String node) {
    var component = pod.getMetadata().getLabels().get("app.kubernetes.io/component");
    onlyOn(
        List.of(node),
        () -> {
          TestCluster.client().pods().resource(pod).delete();
          TestCluster.await().until(() -> TestCluster.client().pods().resource(pod).get() == null);
          TestCluster.awaitDeployment("mandala-" + component);
        });
  }

  static void awaitReady(String name, boolean isReady) {
    TestCluster.await()
        .alias(name + (isReady ? " is ready" : " is not ready"))
        .until(() -> Readiness.isNodeReady(node(name)) == isReady);
  }

  private static Node node(String name) {
    return TestCluster.client().nodes().withName(name).get();
  }

  static String kubectl(String... arguments) {
    var command = new ArrayList<>(List.of("kubectl"));
    command.addAll(List.of(arguments));
    return CommandLine.run(command.toArray(String[]::new)).ok();
  }
}
