package network.mandala.admin.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.admin.install.StatusLine;

/**
 * The line of {@code server status} that says whether its Kubernetes still gets security fixes. It
 * is always healthy, because the server works, and monitoring reads the exit code. Pure.
 *
 * @param advice null while there is nothing to do
 * @param endOfLife the last day of support, in ISO 8601
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record KubernetesSupport(
    String name,
    boolean healthy,
    String state,
    String advice,
    String distribution,
    String version,
    boolean supported,
    String endOfLife) {

  private static final Pattern VERSION = Pattern.compile("v1\\.(\\d{1,3})\\b");

  /** From kubernetes.io/releases. Versions end four months apart, so later dates are estimates. */
  private static final int LAST_PUBLISHED = 37;

  private static final LocalDate ITS_END = LocalDate.of(2027, 10, 28);
  private static final int MONTHS_APART = 4;

  /** Empty for a version that is not 1.x. */
  static Optional<KubernetesSupport> of(
      Distribution distribution, String version, LocalDate today) {
    var matcher = VERSION.matcher(version);
    if (!matcher.lookingAt()) {
      return Optional.empty();
    }
    int minor = Integer.parseInt(matcher.group(1));
    var end = endOfLife(minor);
    boolean supported = !today.isAfter(end);
    var state =
        (supported ? "%s, supported until %s" : "%s, UNSUPPORTED: no security fixes since %s")
            .formatted(version, (minor > LAST_PUBLISHED ? "about " : "") + end);
    return Optional.of(
        new KubernetesSupport(
            "kubernetes",
            true,
            state,
            supported ? null : remedy(distribution),
            distribution.word,
            version,
            supported,
            end.toString()));
  }

  StatusLine line() {
    return new StatusLine(name, healthy, state, advice);
  }

  private static LocalDate endOfLife(int minor) {
    return minor == 34
        ? LocalDate.of(2026, 10, 27)
        : ITS_END.plusMonths((long) MONTHS_APART * (minor - LAST_PUBLISHED));
  }

  private static String remedy(Distribution distribution) {
    return switch (distribution) {
      case BUILT_IN -> "move to K3s: docs/providers/server.md#move-to-k3s";
      case K3S -> "upgrade K3s, one minor version at a time: https://docs.k3s.io/upgrades";
    };
  }
}
