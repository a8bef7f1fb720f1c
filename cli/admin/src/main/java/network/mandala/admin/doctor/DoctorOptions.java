package network.mandala.admin.doctor;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import network.mandala.cli.connection.NamespaceOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.http.Trust;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What the command and the pod of {@code helm test} have in common. */
final class DoctorOptions {
  @Mixin private OutputOption output;
  @Mixin private NamespaceOption namespace;
  @Mixin private TimeoutOption timeout = new TimeoutOption("15m");

  @Option(
      names = "--only",
      paramLabel = "CHECK",
      split = ",",
      description = "Run only these: ${COMPLETION-CANDIDATES}.")
  private List<Check> only = new ArrayList<>();

  @Option(
      names = "--quick",
      description =
          "Run only the checks that take about a minute, volume and isolation, and any that --only adds.")
  private boolean quick;

  @Option(
      names = "--trust-bundle",
      paramLabel = "FILE",
      description = "PEM roots to trust instead of the public ones.")
  private Path trustBundle;

  String namespace() {
    return namespace.name();
  }

  /** Returns the exit code. */
  int run(KubernetesClient client, Caller caller) {
    var console = output.console();
    var trust = loadTrust();
    var installation = Installation.load(client, namespace());
    try {
      var report =
          new Doctor(client, installation, caller, trust, console, InstantSource.system())
              .run(checks(), timeout.duration());
      console.answer(report::text, report);
      return report.healthy() ? ExitCode.OK : ExitCode.SOFTWARE;
    } catch (IOException e) {
      throw new Failure("cannot create a temporary folder: " + Failure.words(e), e);
    }
  }

  /** In the order of the report. */
  List<Check> checks() {
    var chosen = new ArrayList<>(quick ? QuickChecks.ALL : List.of());
    chosen.addAll(only);
    return Stream.of(Check.values())
        .filter(check -> chosen.isEmpty() || chosen.contains(check))
        .toList();
  }

  private SSLContext loadTrust() {
    try {
      if (trustBundle != null) {
        // Uploads to the registry use the default.
        SSLContext.setDefault(Trust.in(trustBundle));
      }
      return SSLContext.getDefault();
    } catch (IOException | IllegalArgumentException | NoSuchAlgorithmException e) {
      throw new Failure(
          "--trust-bundle must name a file of PEM certificates: " + Failure.words(e), e);
    }
  }
}
