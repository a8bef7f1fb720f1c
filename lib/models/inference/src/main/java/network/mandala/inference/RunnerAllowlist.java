package network.mandala.inference;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.runtime.config.ConfigReader;

/**
 * The provider's sandbox policy: which kinds of runners may serve, and at which endpoints.
 *
 * @param restricted false allows everything
 * @param endpoints origins, each with an optional path; empty allows any
 */
public record RunnerAllowlist(boolean restricted, List<String> runners, List<URI> endpoints) {
  public static final RunnerAllowlist DISABLED = new RunnerAllowlist(false, List.of(), List.of());

  private static final List<String> KINDS =
      List.of("mock", "http", "llama_cpp", "vllm", "onnx", "openai");

  /** Reads the keys mode, allowedRunners and allowedEndpoints of a section. */
  public static RunnerAllowlist read(ConfigReader in, String section) {
    var runnersKey = section + ".allowedRunners";
    var endpointsKey = section + ".allowedEndpoints";
    boolean restricted =
        in.oneOf(
                section + ".mode",
                List.of("disabled", "restricted"),
                "disabled",
                "restricted allows only the listed runners and endpoints")
            .equals("restricted");
    var runners = words(in.text(runnersKey, "", "comma-separated kinds of runners that may serve"));
    var endpoints =
        words(
            in.text(
                endpointsKey,
                "",
                "comma-separated URLs under which external runners may be; none allows any"));
    in.require(
        KINDS.containsAll(runners), runnersKey + ": must be out of " + String.join(", ", KINDS));
    in.require(
        !restricted || !runners.isEmpty(),
        runnersKey
            + ": sandbox-policy-violation:sandbox-allowlist-empty: must name a runner when the sandbox is restricted");
    var urls = endpoints.stream().flatMap(url -> parse(url).stream()).toList();
    in.require(
        urls.size() == endpoints.size(),
        endpointsKey + ": must be http or https URLs without credentials or query");
    return new RunnerAllowlist(restricted, runners, urls);
  }

  /**
   * Why a runner may not serve, beginning with fed-ai's error code.
   *
   * @param endpoint empty unless it is an external server
   */
  public Optional<String> violation(String kind, String endpoint) {
    if (!restricted) {
      return Optional.empty();
    }
    if (!runners.contains(kind)) {
      return Optional.of(
          "sandbox-policy-violation:sandbox-runner-not-allowed: the provider allows the runners [%s], not %s"
              .formatted(String.join(", ", runners), kind));
    }
    if (endpoint.isEmpty()
        || endpoints.isEmpty()
        || parse(endpoint)
            .filter(url -> endpoints.stream().anyMatch(base -> isUnder(url, base)))
            .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        "sandbox-policy-violation:sandbox-endpoint-not-allowed: the provider allows only endpoints under "
            + endpoints);
  }

  /** Compares origins and whole path segments, so that a matching prefix is not enough. */
  private static boolean isUnder(URI url, URI base) {
    return url.getScheme().equalsIgnoreCase(base.getScheme())
        && url.getHost().equalsIgnoreCase(base.getHost())
        && port(url) == port(base)
        && (url.getRawPath() + "/").startsWith(base.getRawPath().replaceAll("/+$", "") + "/");
  }

  private static int port(URI url) {
    return url.getPort() >= 0
        ? url.getPort()
        : url.getScheme().equalsIgnoreCase("https") ? 443 : 80;
  }

  /** Empty also for a path with two dots, which a server could resolve to another one. */
  private static Optional<URI> parse(String text) {
    try {
      return Optional.of(new URI(text))
          .filter(url -> text.matches("(?i)https?://[^@?#]+") && url.getHost() != null)
          .filter(url -> !url.getPath().contains(".."));
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  private static List<String> words(String text) {
    return Stream.of(text.split(",")).map(String::strip).filter(word -> !word.isEmpty()).toList();
  }
}
