package network.mandala.admin.rollback;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.registry.artifact.Folders;
import network.mandala.terminal.file.Checkout;

/**
 * One upgrade to a chart that is put together for it. Its folder holds the kubeconfig and values,
 * so only this user can read it, and it is gone after {@link #close}.
 */
final class HelmUpgrade implements AutoCloseable {

  private final Path folder = Files.createTempDirectory("mandala-rollback-");
  private final Checkout home;
  private final ProgramRunner runner;
  private final String namespace;

  HelmUpgrade(Checkout home, ProgramRunner runner, String namespace) throws IOException {
    this.home = home;
    this.runner = runner;
    this.namespace = namespace;
  }

  Path chartFolder() {
    return folder.resolve("mandala");
  }

  void writeInputs(String kubeconfig, JsonNode values) throws IOException {
    var file = Files.writeString(folder.resolve("kubeconfig"), kubeconfig);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    Files.writeString(folder.resolve("values.json"), values.toString());
  }

  /** Fails if the chart rejects the values. Changes nothing, and keeps the Secrets out of logs. */
  void check() {
    runner.lines(
        helm("checking the earlier chart", "template", Duration.ofMinutes(1))
            .withArguments("--dry-run=server", "--is-upgrade"));
  }

  /** A timeout of zero does not wait for the pods. */
  void run(String description, Duration timeout) {
    var wait =
        timeout.isZero()
            ? List.<String>of()
            : List.of("--wait", "--timeout", timeout.toSeconds() + "s");
    runner.run(
        helm("going back with Helm", "upgrade", timeout)
            .withArguments("--reset-values", "--description", description)
            .withArguments(wait.toArray(String[]::new)));
  }

  private Program helm(String title, String verb, Duration timeout) {
    return Program.of(title, folder, timeout.plusMinutes(5), home.program("helm"), verb, "mandala")
        .withArguments(chartFolder().toString(), "--namespace", namespace)
        .withArguments("--kubeconfig", "kubeconfig", "--values", "values.json");
  }

  @Override
  public void close() throws IOException {
    Folders.delete(folder);
  }
}
