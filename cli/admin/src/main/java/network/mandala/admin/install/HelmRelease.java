package network.mandala.admin.install;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.admin.rollback.FieldPolicy;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterFacts;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.terminal.file.Checkout;

/** Installs the chart with Helm, as a provider does by hand. */
final class HelmRelease {
  static final String NAMESPACE = "mandala-system";
  static final String NAME = "mandala";

  /** On a busy machine, a new ledger alone took four minutes. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final Checkout checkout;
  private final ProgramRunner runner;

  HelmRelease(Checkout checkout, ProgramRunner runner) {
    this.checkout = checkout;
    this.runner = runner;
  }

  /**
   * What the release is made of. The caller closes it.
   *
   * @param own the images built here; empty for those that the chart names
   * @param callers keys that may ask models, each with the project that pays; empty: as the chart
   *     has it
   * @param more further files of values, which win over ours
   */
  ReleaseValues values(
      Cluster cluster,
      InstallScope parts,
      List<OwnImages> own,
      Map<String, String> callers,
      List<Path> more) {
    var chosen = ChartValues.load(more);
    if (cluster.isGiven()) {
      PlayMoneyValues.refuseIn(chosen);
    }
    var values = new ReleaseValues();
    if (cluster.facts().ownNetwork()) {
      values.add(checkout.root().resolve("charts/mandala/values-local.yaml"));
      values.add("host.yaml", hostSettings());
    } else if (cluster.facts().importsImages()) {
      values.add(checkout.root().resolve("cluster/docker-values.yaml"));
    }
    values.add("cluster.yaml", values(cluster.facts(), own, callers));
    values.add("data.yaml", cluster.chartValues());
    if (!cluster.isGiven()) {
      values.add("play-money.yaml", PlayMoneyValues.forLocalCluster(chosen).asMap());
    }
    more.forEach(values::add);
    return values.add("parts.yaml", parts.chartValues());
  }

  /** Whether these very values were installed before, to the end, and the operator runs. */
  boolean isCurrent(KubernetesClient client, ReleaseValues values) {
    var namespace = client.namespaces().withName(NAMESPACE).get();
    var operator =
        client.apps().deployments().inNamespace(NAMESPACE).withName("mandala-operator").get();
    return namespace != null
        && operator != null
        && operator.getStatus().getReadyReplicas() != null
        && namespace.getMetadata().getAnnotations() != null
        && values
            .digest(chart())
            .equals(namespace.getMetadata().getAnnotations().get(ObjectAnnotations.INSTALLED));
  }

  /**
   * Installs or upgrades, and waits until the operator runs. Where the nodes pull our images from a
   * registry, nothing is written before the values name them.
   */
  void install(Cluster cluster, KubernetesClient client, ReleaseValues values) {
    if (!cluster.facts().importsImages()) {
      new RequiredValues(checkout, runner)
          .check(cluster.provider(), client.getKubernetesVersion().getGitVersion(), values.files());
    }
    install(cluster.kubeconfig(), client, values);
  }

  void install(Path kubeconfig, KubernetesClient client, ReleaseValues values) {
    prepareNamespace(client, "");
    runner.run(
        helm("installing Mandala with Helm", List.of("upgrade", "--install"), kubeconfig, values)
            .withArguments("--wait", "--timeout", TIMEOUT.toSeconds() + "s"));
    FieldPolicy.delete(client);
    prepareNamespace(client, values.digest(chart()));
  }

  /** Renders one template. Fails if the chart rejects the values, and changes nothing. */
  String render(Path kubeconfig, ReleaseValues values, String template) {
    var helm =
        helm("checking the values", List.of("template"), kubeconfig, values)
            .withArguments(
                "--dry-run=server", "--set=global.preflight=true", "--show-only", template);
    return String.join("\n", runner.lines(helm));
  }

  static boolean isDeployed(KubernetesClient client) {
    return client.apps().deployments().inNamespace(NAMESPACE).withName("mandala-operator").get()
        != null;
  }

  /** What the chart has to know about this cluster and the images that were built here. */
  static Map<String, Object> values(
      ClusterFacts facts, List<OwnImages> own, Map<String, String> callers) {
    var values = new LinkedHashMap<String, Object>();
    if (!facts.domain().isEmpty()) {
      values.put("domain", facts.domain());
    }
    if (!facts.ingressScheme().isEmpty()) {
      values.put("url", Map.of("scheme", facts.ingressScheme(), "port", facts.ingressPort()));
    }
    if (facts.bridgePort() != 0) {
      values.put("bridge", Map.of("url", bridgeUrl(facts)));
    }
    if (!facts.ingressNamespace().isEmpty()) {
      values.put("ingress", Map.of("namespace", facts.ingressNamespace()));
    }
    if (!facts.registry().isEmpty()) {
      values.put(
          "registry", Map.of("host", facts.registry(), "insecure", facts.registryInsecure()));
    }
    for (OwnImages images : own) {
      values.put("images", images.values());
    }
    if (!callers.isEmpty()) {
      values.put("gateway", Map.of("enabled", true, "router", Map.of("projects", callers)));
    }
    return values;
  }

  static String bridgeUrl(ClusterFacts facts) {
    return "http://localhost:" + facts.bridgePort();
  }

  /** Our own processes hold themselves to the strictest standard too. */
  private static void prepareNamespace(KubernetesClient client, String installed) {
    client
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                .addToAnnotations(ObjectAnnotations.INSTALLED, installed)
                .endMetadata()
                .build())
        .serverSideApply();
  }

  private Path chart() {
    return checkout.root().resolve("charts/mandala");
  }

  private String hostSettings() {
    var script =
        Program.of(
            "reading the certificates and mirrors of this machine",
            checkout.root(),
            Duration.ofMinutes(1),
            "bash",
            checkout.root().resolve("cluster/host-settings.sh").toString());
    return String.join("\n", runner.lines(script)) + "\n";
  }

  private Program helm(String title, List<String> verb, Path kubeconfig, ReleaseValues values) {
    var command = new ArrayList<>(List.of(checkout.program("helm")));
    command.addAll(verb);
    command.addAll(
        List.of(
            NAME,
            chart().toString(),
            "--namespace",
            NAMESPACE,
            "--kubeconfig",
            kubeconfig.toString()));
    values
        .files()
        .forEach(file -> command.addAll(List.of("--values", file.toAbsolutePath().toString())));
    return new Program(title, command, checkout.root(), Map.of(), TIMEOUT.plusMinutes(1));
  }
}
