package network.mandala.admin.install;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.cli.image.RegistryAdministrator;
import network.mandala.cli.infer.OwnKey;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterException;
import network.mandala.cluster.ClusterSelection;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/**
 * A cluster with Mandala in it: how it comes to be, step by step. Each step does nothing where it
 * is done already.
 */
public final class Installation {
  /** For rendering the chart before the server's cluster exists. */
  private static final String SERVER_KUBERNETES = "v1.34.0";

  /** Made in advance, because a Dockerfile or a spore that misses its base does not try again. */
  private static final List<String> DEFAULT_BASES = List.of("node:22", "node:1", "python:1");

  private final Checkout checkout;
  private final Console console;
  private final ProgramRunner runner;

  public Installation(Checkout checkout, Console console) {
    this.checkout = checkout;
    this.console = console;
    this.runner = new ProgramRunner(console, checkout.logs());
  }

  /** The cluster that was chosen, started where it does not run. */
  public Cluster cluster(ClusterSelection selection) {
    try {
      return selection.start(console::progressOfScript);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  /**
   * Puts Mandala into the cluster, from this checkout where the cluster takes images from this
   * machine. Does nothing when it is there in this very state.
   */
  public void install(Cluster cluster, List<Path> values) {
    if (!cluster.isGiven()) {
      new BackgroundInstall(checkout).awaitEnd(console);
    }
    installProcesses(cluster, values);
    finish(cluster);
    if (!cluster.isGiven()) {
      new BackgroundInstall(checkout).forgetProblem();
    }
  }

  /** As {@link #install}, but it neither adds nor waits for default base images and autoscaling. */
  public void installWithoutExtras(Cluster cluster, List<Path> values) {
    if (!cluster.isGiven()) {
      new BackgroundInstall(checkout).awaitProcesses(console);
    }
    installProcesses(cluster, values);
  }

  /** Adds what neither an agent nor a model waits for. */
  void finish(Cluster cluster) {
    try {
      cluster.provideImages(DEFAULT_BASES, console::progressOfScript);
      cluster.addMetricsServer(console::progressOfScript);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  /** Installs all of Mandala's own processes, after which models can be served. */
  void installProcesses(Cluster cluster, List<Path> values) {
    try (var client = client(cluster)) {
      if (cluster.facts().importsImages()) {
        cluster.addPrometheus(console::progressOfScript);
        installFromHere(
            cluster, client, InstallScope.ALL, buildImages(InstallScope.ALL, values), values);
      } else if (values.isEmpty() && HelmRelease.isDeployed(client)) {
        console.progress("Mandala is installed there; to change it, give its values: -f FILE");
      } else {
        var helm = new HelmRelease(checkout, runner);
        try (var release = helm.values(cluster, InstallScope.ALL, List.of(), Map.of(), values)) {
          helm.install(cluster, client, release);
        }
      }
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  /** Puts into a new cluster a part of Mandala; {@link #install} adds the rest. */
  void installPart(Cluster cluster, InstallScope scope, OwnImages own, List<Path> values) {
    try (var client = client(cluster)) {
      installFromHere(cluster, client, scope, own, values);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  OwnImages buildImages(InstallScope scope, List<Path> values) {
    return OwnImages.build(checkout, runner, scope.images(ChartValues.load(values)));
  }

  /**
   * Begins in the background what {@link #installProcesses} needs. That step waits for it, and
   * tries again what has failed here.
   */
  void prepareProcesses(List<Path> values) {
    var _ =
        CompletableFuture.runAsync(
            () -> buildImages(InstallScope.ALL, values), Thread::startVirtualThread);
  }

  /** Whether Mandala was put into the cluster before, as a whole or in part. */
  boolean isInstalled(Cluster cluster) {
    try (var client = client(cluster)) {
      return HelmRelease.isDeployed(client);
    }
  }

  private void installFromHere(
      Cluster cluster,
      KubernetesClient client,
      InstallScope parts,
      OwnImages own,
      List<Path> values) {
    var caller = Map.of(OwnKey.npub(console), Demo.PROJECT);
    var helm = new HelmRelease(checkout, runner);
    try (var release = helm.values(cluster, parts, List.of(own), caller, values)) {
      if (parts != InstallScope.FIRST_AGENT) {
        release.add("provider.yaml", ConsoleValues.providerOf(ChartValues.load(values), console));
      }
      if (!helm.isCurrent(client, release)) {
        deliver(cluster, client, parts, own, release);
        new Demo(checkout, console)
            .createPostpaidProject(client, ChartValues.load(release.files()));
      }
    }
  }

  /** Fails if the chart rejects the values of a server. Asks no cluster and changes nothing. */
  public void checkOnServer(ChartValues values) {
    try (var release = serverValues(values, serverImages(values))) {
      new RequiredValues(checkout, runner).check("this server", SERVER_KUBERNETES, release.files());
    }
  }

  /** Installs or upgrades with these values and the package's images, and none for development. */
  public void installOnServer(Cluster cluster, ChartValues values) {
    var own = serverImages(values);
    try (var client = client(cluster);
        var release = serverValues(values, own)) {
      release.add("provider.yaml", ConsoleValues.providerOf(values, console));
      deliver(cluster, client, InstallScope.SERVER, own, release);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  private OwnImages serverImages(ChartValues values) {
    return OwnImages.build(checkout, runner, InstallScope.SERVER.images(values));
  }

  private static ReleaseValues serverValues(ChartValues values, OwnImages own) {
    return new ReleaseValues()
        .add("images.yaml", Map.of("images", own.values()))
        .add("values.yaml", values.asMap());
  }

  /** The state of the cluster and of each part of Mandala. */
  public static List<StatusLine> status(Cluster cluster) {
    try (var client = client(cluster)) {
      return new ClusterCheck(cluster, client).look();
    }
  }

  private void deliver(
      Cluster cluster,
      KubernetesClient client,
      InstallScope parts,
      OwnImages own,
      ReleaseValues release) {
    console.progress("importing and unpacking the images in the cluster");
    cluster.importImages(
        Stream.concat(cluster.baseImages().stream(), own.archives().stream()).toList(),
        console::progressOfScript);
    // Who runs already hears of new images when they are there: a Runner would say that its own
    // is missing.
    boolean isFilled = hasRegistry(client) && tryToFillRegistry(cluster, client, parts, own);
    new HelmRelease(checkout, runner).install(cluster, client, release);
    if (!isFilled) {
      fillRegistry(cluster, client, parts, own);
    }
  }

  /** The operator issues the registry's tokens, and a broken one must not block its replacement. */
  private boolean tryToFillRegistry(
      Cluster cluster, KubernetesClient client, InstallScope parts, OwnImages own) {
    try {
      fillRegistry(cluster, client, parts, own);
      return true;
    } catch (ClusterException e) {
      console.progress("the registry is filled after the upgrade, because " + e.getMessage());
      return false;
    }
  }

  private void fillRegistry(
      Cluster cluster, KubernetesClient client, InstallScope parts, OwnImages own) {
    console.progress("filling the registry");
    var names = cluster.baseImages().isEmpty() ? List.<String>of() : parts.baseImages();
    var bases = names.stream().map(name -> cluster.facts().registry() + "/mandala/" + name);
    // The local cluster pins what it imports. Models are added to a runner's image in the registry.
    var ours = own.references(name -> !cluster.makesImages() || name.startsWith("runner"));
    cluster.pushImages(
        Stream.concat(bases, ours.stream()).toList(),
        RegistryAdministrator.login(client, HelmRelease.NAMESPACE, Instant.now()),
        console::progressOfScript);
  }

  /** Whether images can be pushed before Mandala is installed, since it was before. */
  private static boolean hasRegistry(KubernetesClient client) {
    var registry =
        client.apps().deployments().inNamespace(HelmRelease.NAMESPACE).withName("mandala-registry");
    return registry.get() != null && registry.isReady();
  }

  /** With an administrator's rights. The caller closes it. */
  public static KubernetesClient client(Cluster cluster) {
    return new KubernetesClientBuilder()
        .withConfig(Config.fromKubeconfig(cluster.kubeconfig().toFile()))
        .build();
  }
}
