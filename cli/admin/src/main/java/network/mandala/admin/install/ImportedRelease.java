package network.mandala.admin.install;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.admin.preflight.ClusterObserver;
import network.mandala.admin.preflight.NetworkPolicyCheck;
import network.mandala.admin.preflight.Preflight;
import network.mandala.cli.image.InstallationRegistry;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/**
 * The steps of {@code mandala install --image-import}, for a server with K3s, which has its own
 * between them. The caller closes it.
 */
public final class ImportedRelease implements AutoCloseable {
  private final KubernetesClient client;
  private final Path kubeconfig;
  private final ChartValues given;
  private final Console console;
  private final HelmRelease helm;
  private final ImageDelivery images;
  private final ReleaseValues values;

  public ImportedRelease(
      Checkout home, KubernetesClient client, Path kubeconfig, ChartValues given, Console console) {
    this.client = client;
    this.kubeconfig = kubeconfig;
    this.given = given;
    this.console = console;
    helm = new HelmRelease(home, new ProgramRunner(console, home.logs()));
    var prefix = ImageOptions.ownPrefix(given);
    images = new ImageDelivery(OwnImages.packaged(home), prefix, prefix, console);
    var plan =
        InstallPlan.of(
            new Preflight(new ClusterObserver(client).observe(), given).results(), given);
    InstallPlan.requirePassed(plan.checks());
    values =
        new ReleaseValues()
            .add("images.yaml", ChartValues.EMPTY.with(images.values(given)).asMap())
            .add("values.yaml", plan.values());
  }

  /** Fails unless the cluster enforces them. Its pods run in a temporary namespace. */
  public void checkNetworkPolicies() {
    var test = helm.render(kubeconfig, values, NetworkPolicyCheck.TEMPLATE);
    console.progress("checking that NetworkPolicies are enforced");
    new PullWatch(client, console::progress)
        .during(() -> InstallPlan.requirePassed(List.of(new NetworkPolicyCheck(client).run(test))));
  }

  /** Runs a shell command that reads an archive of the images, and returns their references. */
  public List<String> importImages(String command) {
    images.importWith(command);
    return List.copyOf(images.values(ChartValues.EMPTY).values());
  }

  public void install() {
    if (HelmRelease.isDeployed(client)) {
      try {
        pushImages(); // other nodes pull the new builder and runner as soon as the operator names
        // them
      } catch (Failure e) {
        console.progress("the registry is filled after the upgrade, because " + e.getMessage());
      }
    }
    values.add("provider.yaml", ConsoleValues.providerOf(given, console));
    new PullWatch(client, console::progress).during(() -> helm.install(kubeconfig, client, values));
  }

  /** Into the installation's registry, which must have its certificate. */
  public void pushImages() {
    images.pushInside(InstallationRegistry.access(client, HelmRelease.NAMESPACE, Instant.now()));
  }

  @Override
  public void close() {
    values.close();
  }
}
