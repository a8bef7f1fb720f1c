package network.mandala.cli.connection;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mandala.cli.remote.ProviderLogin;
import network.mandala.cli.remote.RemoteOption;
import network.mandala.cluster.KubeconfigContext;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Mixin;

/**
 * The options that say where a command does its work. What is named wins: {@code --remote}, {@code
 * --provider}, {@code --kubeconfig}, {@code --context}, the variable KUBECONFIG. Without them it is
 * the local cluster if it runs, else the bridge of the last {@code mandala login}, else the cluster
 * of {@code ~/.kube/config}: who has logged in to a bridge does not mean a cluster that they use
 * for something else.
 */
public final class TargetOption {
  @Mixin private KubeconfigOption kubeconfig;
  @Mixin private RemoteOption remote;

  /** The caller closes it. */
  public Target open() {
    return open(NamespaceOption.DEFAULT, KubeconfigOption::printWarning);
  }

  /** With the installation's namespace, and a receiver of the API server's warnings. */
  public Target open(String namespace, Consumer<String> warnings) {
    Function<KubeconfigContext, Target> cluster =
        context -> new Target.Cluster(KubeconfigOption.client(context, warnings), namespace);
    var named = remote.named();
    if (named.isPresent()) {
      requireNoCluster();
      return new Target.Remote(named.get());
    }
    var environment = System.getenv();
    return kubeconfig
        .find(environment)
        .map(cluster)
        .or(() -> remote.ofLogin().map(Target.Remote::new))
        .or(() -> kubeconfig.standard(environment).map(cluster))
        .orElseThrow(
            () ->
                new Failure(
                    "no cluster and no provider is known here. Start a cluster on this machine "
                        + "(./mandala up; only root can use it), name yours (--context NAME, --kubeconfig FILE or KUBECONFIG), "
                        + "or log in to a provider: mandala login --remote URL"));
  }

  /** The providers that {@code --provider} names, for a command that takes several. */
  public List<String> providers() {
    var providers = remote.providers();
    if (!providers.isEmpty()) {
      requireNoCluster();
    }
    return providers;
  }

  /** Whether an option or KUBECONFIG chooses the target. */
  public boolean isChosen() {
    return remote.isNamed() || kubeconfig.isNamed() || KubeconfigOption.isInEnvironment();
  }

  /** The context of {@code ~/.kube/config}, if no other cluster comes before that file. */
  public Optional<String> standardContext() {
    var environment = System.getenv();
    return kubeconfig.find(environment).isPresent()
        ? Optional.empty()
        : kubeconfig.standard(environment).map(KubeconfigContext::name);
  }

  /** A bridge that a file names, and where the person has logged in. The caller closes it. */
  public Target openKnown(String url) {
    return new Target.Remote(remote.openKnown(url));
  }

  /** A second bridge that the person names. The caller closes it. */
  public Target openNamed(String url) {
    return new Target.Remote(remote.open(BridgeUrl.parse(url)));
  }

  public ProviderLogin providerLogin() {
    return remote.providerLogin();
  }

  private void requireNoCluster() {
    if (kubeconfig.isNamed()) {
      throw new Failure(
          "--remote and --provider name a provider, --kubeconfig and --context a cluster: name one of them");
    }
  }
}
