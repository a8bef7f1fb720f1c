package network.mandala.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class ClusterOptionTest {
  @TempDir Path folder;

  @Command
  private static final class Line {
    @Mixin private ClusterOption cluster;
  }

  @ParameterizedTest
  @CsvSource({
    "--context work --cluster docker, are mutually exclusive",
    "--cluster local --context work,  are mutually exclusive",
    "--cluster kind,                  'expected one of [LOCAL, DOCKER]'",
    "--context,                       Missing required parameter",
  })
  void refusesWhatNamesNoClusterOrTwo(String arguments, String message) {
    assertThatThrownBy(() -> parse(arguments.split(" ")))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(message);
  }

  @Test
  void anUnknownContextIsAFailureThatNamesTheKnownOnes() throws Exception {
    var file =
        Files.writeString(
            folder.resolve("config"),
            """
            clusters: [{name: c, cluster: {server: "https://work.test"}}]
            contexts: [{name: work, context: {cluster: c}}]
            """);
    var environment = Map.of("KUBECONFIG", file.toString(), "HOME", folder.toString());
    var checkout = new Checkout(folder, folder);

    assertThat(parse("--context", "work").select(checkout, environment).running()).isPresent();
    assertThatThrownBy(() -> parse("--context", "home").select(checkout, environment))
        .isInstanceOf(Failure.class)
        .hasMessage("there is no context home in " + file + ". It has: work");
  }

  private static ClusterOption parse(String... arguments) {
    var line = new Line();
    new CommandLine(line).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(arguments);
    return line.cluster;
  }
}
