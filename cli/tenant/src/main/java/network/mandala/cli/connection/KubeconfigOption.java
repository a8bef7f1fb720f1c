package network.mandala.cli.connection;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.mandala.cli.remote.TlsWarmUp;
import network.mandala.cluster.ClusterException;
import network.mandala.cluster.Kubeconfig;
import network.mandala.cluster.KubeconfigContext;
import network.mandala.kubernetes.admission.WarningHeaders;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/**
 * The options {@code --kubeconfig} and {@code --context}, and where to look without them: the
 * variable KUBECONFIG, else the cluster that {@code mandala up} started on this machine, else
 * {@code ~/.kube/config}.
 */
public final class KubeconfigOption {
  private static final int REQUEST_TIMEOUT_MILLIS = 20_000;
  private static final int CONNECTION_TIMEOUT_MILLIS = 5_000;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig file (default: $KUBECONFIG, the local cluster, ~/.kube/config).")
  private Path file;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "A context of --kubeconfig, else of $KUBECONFIG, else of ~/.kube/config.")
  private String context;

  /** A client of the chosen cluster; the caller closes it. */
  public KubernetesClient client() {

    var environment = System.getenv();
    return client(
        find(environment)
            .or(() -> standard(environment))
            .orElseThrow(
                () ->
                    new Failure(
                        "no cluster is known here. Start one on this machine (./mandala up; only root can use it), or"
                            + " name yours: --context NAME, --kubeconfig FILE or KUBECONFIG")));
  }

  static void printWarning(String warning) {
    System.err.println("Warning: " + warning);
  }

  static KubernetesClient client(KubeconfigContext cluster) {
    return client(cluster, KubeconfigOption::printWarning);
  }

  static KubernetesClient client(KubeconfigContext cluster, Consumer<String> onWarning) {
    if (cluster.isStoppedLocalCluster()) {
      throw new Failure(
          "the local cluster is stopped: start it with ./mandala up, or delete it with ./mandala down");
    }
    var config = new ConfigBuilder(cluster.config()).build();
    config.setRequestTimeout(REQUEST_TIMEOUT_MILLIS);
    config.setConnectionTimeout(CONNECTION_TIMEOUT_MILLIS);
    config.setRequestRetryBackoffLimit(2);
    // A command's few requests gain nothing from HTTP/2, whose classes the class cache lacks.
    config.setHttp2Disable(true);
    var warnings = new WarningHeaders(onWarning);
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("warnings", warnings))
        .build();
  }

  /** For changes to a whole cluster, which {@code ~/.kube/config} alone must not choose. */
  public KubeconfigContext requireNamed() {
    var environment = System.getenv();
    return find(environment)
        .filter(_ -> isNamed() || !Kubeconfig.variable(environment).isEmpty())
        .orElseThrow(
            () -> new Failure("name the cluster: --context NAME, --kubeconfig FILE or KUBECONFIG"));
  }

  /** Whether KUBECONFIG names a file that exists. */
  static boolean isInEnvironment() {
    return Kubeconfig.variable(System.getenv()).stream().anyMatch(Files::isReadable);
  }

  boolean isNamed() {
    return file != null || context != null;
  }

  /** A cluster that is named, by an option or in KUBECONFIG, else the local one if it runs. */
  Optional<KubeconfigContext> find(Map<String, String> environment) {
    if (file != null && !Files.isReadable(file)) {
      throw new Failure("there is no kubeconfig " + file + ": check --kubeconfig");
    }
    var variable = Kubeconfig.variable(environment);
    if (file != null) {
      return Optional.of(read(List.of(file)));
    }
    if (context != null) {
      return Optional.of(
          read(variable.isEmpty() ? List.of(Kubeconfig.standardFile(environment)) : variable));
    }
    var files = Kubeconfig.implied(environment);
    return files.stream().anyMatch(Files::isReadable) ? Optional.of(read(files)) : Optional.empty();
  }

  /** What kubectl takes when nothing is named; not where KUBECONFIG names something else. */
  Optional<KubeconfigContext> standard(Map<String, String> environment) {
    var standard = Kubeconfig.standardFile(environment);
    return Kubeconfig.variable(environment).isEmpty() && Files.isReadable(standard)
        ? Optional.of(read(List.of(standard)))
        : Optional.empty();
  }

  private KubeconfigContext read(List<Path> files) {
    TlsWarmUp.start();
    try {
      var kubeconfig = Kubeconfig.read(files);
      return context == null ? kubeconfig.currentContext() : kubeconfig.context(context);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }
}
