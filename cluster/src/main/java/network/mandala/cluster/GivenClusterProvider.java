package network.mandala.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A cluster that somebody else runs, named by a context of a kubeconfig. */
record GivenClusterProvider(KubeconfigContext context, Map<String, String> environment)
    implements ClusterProvider {
  private static final int OLDEST_MINOR = 31;
  private static final int UNAUTHORIZED = 401;
  private static final int TIMEOUT_MILLIS = 4000;
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  @Override
  public String name() {
    return "context " + context.name();
  }

  @Override
  public Availability availability() {
    var config =
        new ConfigBuilder(context.config())
            .withConnectionTimeout(TIMEOUT_MILLIS)
            .withRequestTimeout(TIMEOUT_MILLIS)
            .withRequestRetryBackoffLimit(0)
            .build();
    try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
      var version = client.getKubernetesVersion();
      var minor = DIGITS.matcher(version.getMinor() == null ? "" : version.getMinor());
      if (!minor.find()) {
        return noKubernetes();
      }
      if (Integer.parseInt(minor.group()) < OLDEST_MINOR) {
        return new Availability.Unavailable(
            "the cluster of %s runs Kubernetes %s, and Mandala needs 1.%d or later"
                .formatted(context, version.getGitVersion(), OLDEST_MINOR));
      }
      return new Availability.Available(context + ", Kubernetes " + version.getGitVersion());
    } catch (KubernetesClientException e) {
      if (e.getCode() == UNAUTHORIZED) {
        return new Availability.Unavailable(
            "the cluster of " + context + " does not accept its credentials");
      }
      var cause = deepest(e);
      return cause instanceof JsonProcessingException
          ? noKubernetes()
          : new Availability.Unavailable(
              "the cluster of %s does not answer: %s".formatted(context, words(cause)));
    }
  }

  private Availability noKubernetes() {
    return new Availability.Unavailable(
        "the server of " + context + " is not a Kubernetes API server");
  }

  @Override
  public Optional<Cluster> running() {
    return Optional.of(cluster());
  }

  @Override
  public Cluster start(Progress progress) {
    return cluster();
  }

  private Cluster cluster() {
    return new GivenCluster(this, GivenCluster.fileOf(context, environment));
  }

  /** It says what happened; those around it only where. */
  private static Throwable deepest(Throwable e) {
    var cause = e;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** A refused connection has none of its own. */
  private static String words(Throwable cause) {
    if (cause instanceof ConnectException || cause instanceof ClosedChannelException) {
      return "connection refused";
    }
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }
}
