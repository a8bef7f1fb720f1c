package network.mandala.bridge.console;

import java.net.URI;
import java.util.Locale;
import java.util.function.Predicate;
import network.mandala.runtime.http.IncomingRequest;
import network.mandala.runtime.http.Refusal;

/**
 * The console's origin, and whether browsers may be sent there.
 *
 * @param url null: there is no console
 * @param domain base name of agents' hosts
 * @param isProject whether a project has this name
 */
public record ConsoleAddress(URI url, String domain, Predicate<String> isProject) {
  /** Also the relying party of passkeys. */
  public String host() {
    return url.getHost().toLowerCase(Locale.ROOT);
  }

  /** As browsers write it: without the scheme's default port. */
  public String origin() {
    int standard = url.getScheme().equals("https") ? 443 : 80;
    boolean hasPort = url.getPort() > 0 && url.getPort() != standard;
    return url.getScheme() + "://" + host() + (hasPort ? ":" + url.getPort() : "");
  }

  boolean isHostOf(IncomingRequest request) {
    return url != null
        && request.header("host").orElse("").replaceFirst(":\\d*$", "").equalsIgnoreCase(host());
  }

  /** Refuses with 501 and the reason while the console is off. */
  public void requireOn() {
    if (url == null) {
      throw Refusal.of(
          501,
          "This provider has no console. The provider turns it on with the chart values"
              + " console.enabled and console.host");
    }
    // Agents of that project would be subdomains, which browsers let ask for the host's passkeys.
    var suffix = "." + domain;
    if (host().endsWith(suffix)) {
      var project = host().substring(0, host().length() - suffix.length());
      if (isProject.test(project)) {
        throw Refusal.of(
            501,
            ("The console is off, because the agents of project %s are below its host %s. The"
                    + " provider gives it another host with the chart value console.host")
                .formatted(project, host()));
      }
    }
  }
}
