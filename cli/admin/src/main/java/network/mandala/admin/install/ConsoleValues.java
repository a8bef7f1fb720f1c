package network.mandala.admin.install;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.cli.remote.OwnIdentity;
import network.mandala.crds.project.Project;
import network.mandala.terminal.Console;

/** What the installers set and say about the web console. */
public final class ConsoleValues {
  private static final String PROVIDER_KEYS = "bridge.providerKeys";

  private ConsoleValues() {}

  /** Values that make the installer's key the provider's, unless the given ones name the keys. */
  static Map<String, Object> providerOf(ChartValues given, Console console) {
    if (!given.at(PROVIDER_KEYS).isMissingNode()) {
      return Map.of();
    }
    var key = OwnIdentity.key(console).publicKey().hex();
    return ChartValues.EMPTY.with(Map.of(PROVIDER_KEYS, List.of(key))).asMap();
  }

  /** The console's address with these values; empty if they turn it off. */
  public static Optional<String> url(ChartValues values, String scheme, String domain, int port) {
    var host = values.text("console.host");
    boolean isRouted = !host.isEmpty() || values.isEnabled("bridge.ingress");
    if (!isRouted || !Stream.of("console", "bridge", "ledger").allMatch(values::isEnabled)) {
      return Optional.empty();
    }
    return Optional.of(
        "%s://%s%s/"
            .formatted(
                scheme, host.isEmpty() ? "console." + domain : host, port == 0 ? "" : ":" + port));
  }

  /** The address and the command that signs in; or the request for another host. */
  public static String describe(
      String url, String domain, KubernetesClient client, String command) {
    boolean isTaken =
        URI.create(url).getHost().equals("console." + domain)
            && client.resources(Project.class).withName("console").get() != null;
    return isTaken
        ? "off, because a project is named console: set the chart value console.host"
        : "%s, signed in by: %s console".formatted(url, command);
  }
}
