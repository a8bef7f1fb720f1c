package network.mandala.admin.install;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/**
 * What only the provider of a cluster can say: under which domain it answers, and where its nodes
 * pull our images from, which are published nowhere. The chart is rendered with placeholders in
 * their place, and those that are left were not said.
 */
final class RequiredValues {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Names that no DNS server knows (RFC 6761, section 6.4). */
  private static final String PLACEHOLDERS =
      """
      domain: domain.unnamed.invalid
      images:
        prefix: images.unnamed.invalid
      """;

  private static final Pattern PLACEHOLDER =
      Pattern.compile("domain\\.unnamed\\.invalid|images\\.unnamed\\.invalid/(?<image>\\w+)");

  private final Checkout checkout;
  private final ProgramRunner runner;

  RequiredValues(Checkout checkout, ProgramRunner runner) {
    this.checkout = checkout;
    this.runner = runner;
  }

  /**
   * Fails when something is not said, or the chart refuses the values. Asks no cluster.
   *
   * @param cluster its name, for a person
   * @param kubernetes its version
   * @param files the values of the installation; later ones win
   */
  void check(String cluster, String kubernetes, List<Path> files) {
    var missing = missing(render(kubernetes, files));
    if (!missing.isEmpty()) {
      throw new Failure(
          "nothing was installed into %s: its nodes pull our images from a registry of yours, and no values file (-f FILE) names %s; docs/providers/install.md says how to get them there"
              .formatted(cluster, String.join(", ", missing)));
    }
  }

  /** The names of the values whose placeholders are left. */
  static List<String> missing(List<String> manifests) {
    var missing = new TreeSet<String>();
    for (String line : manifests) {
      var matcher = PLACEHOLDER.matcher(line);
      while (matcher.find()) {
        var image = matcher.group("image");
        missing.add(image == null ? "domain" : "images." + image);
      }
    }
    return List.copyOf(missing);
  }

  private List<String> render(String kubernetes, List<Path> files) {
    Path placeholders = null;
    try {
      placeholders = Files.createTempFile("mandala-placeholders-", ".yaml");
      Files.writeString(placeholders, PLACEHOLDERS);
      var command =
          new ArrayList<>(
              List.of(
                  checkout.program("helm"),
                  "template",
                  HelmRelease.NAME,
                  checkout.root().resolve("charts/mandala").toString(),
                  "--namespace",
                  HelmRelease.NAMESPACE,
                  "--kube-version",
                  kubernetes,
                  "--values",
                  placeholders.toString()));
      for (Path file : files) {
        command.add("--values");
        command.add(file.toString());
      }
      return runner.lines(
          Program.of(
              "checking the values", checkout.root(), TIMEOUT, command.toArray(String[]::new)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      delete(placeholders);
    }
  }

  private static void delete(Path file) {
    try {
      if (file != null) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
