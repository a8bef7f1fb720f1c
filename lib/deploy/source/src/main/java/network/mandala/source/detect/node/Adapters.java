package network.mandala.source.detect.node;

import java.util.Map;
import java.util.Optional;

/** Adapters of Astro and SvelteKit that build for a certain host. */
final class Adapters {
  private static final Map<String, String> HOSTS =
      Map.of("vercel", "Vercel", "netlify", "Netlify", "cloudflare", "Cloudflare");

  private Adapters() {}

  /**
   * The plan of a program whose configuration names one; empty: it does not.
   *
   * @param prefix of the names of the adapters
   * @param adapter the one that makes a server for any machine
   */
  static Optional<Production> unusable(
      String configuration, String file, String prefix, String adapter) {
    return HOSTS.entrySet().stream()
        .filter(host -> configuration.contains(prefix + host.getKey()))
        .findFirst()
        .map(
            host ->
                Production.unusable(
                    "%s builds for %s, and nothing can start that here. Use the adapter %s instead."
                        .formatted(file, host.getValue(), adapter)));
  }
}
