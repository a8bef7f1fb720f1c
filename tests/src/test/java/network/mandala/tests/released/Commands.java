package network.mandala.tests.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import network.mandala.cli.Main;
import network.mandala.terminal.file.ConfigFolder;

/** Runs today's command line in this JVM, as the user whose files a fixture has. */
final class Commands implements AutoCloseable {
  /** The build points the variables of both at a folder below {@code target}. */
  private final Path config = ConfigFolder.ofThisPerson();

  private final Path kubeconfig = Path.of(System.getenv("KUBECONFIG"));

  Commands(Fixture fixture) throws IOException {
    assertThat(config.toString()).as("run this test with Maven").contains("/target/");
    assertThat(kubeconfig.toString()).as("run this test with Maven").contains("/target/");
    Files.createDirectories(config);
    close();
    var own = fixture.path("config/mandala");
    fixture.replace(own.toString(), config.toString());
    try (var files = Files.list(own)) {
      for (var file : files.toList()) {
        Files.copy(file, config.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  void useCluster(Path file) throws IOException {
    Files.createDirectories(kubeconfig.getParent());
    Files.copy(file, kubeconfig);
  }

  record Result(int exitCode, String out, String err) {}

  Result run(String... arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    var line = Main.commandLine(arguments);
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return new Result(line.execute(arguments), out.toString(), err.toString());
  }

  /** Returns the output of a command that must succeed. */
  String output(String... arguments) {
    var result = run(arguments);
    assertThat(result.exitCode()).as("%s: %s", String.join(" ", arguments), result).isZero();
    return result.out();
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(kubeconfig);
    try (var files = Files.list(config)) {
      for (var file : files.toList()) {
        Files.delete(file);
      }
    }
  }
}
