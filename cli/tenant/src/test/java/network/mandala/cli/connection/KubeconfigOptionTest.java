package network.mandala.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import network.mandala.cluster.KubeconfigContext;
import network.mandala.terminal.Failure;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Which cluster a command would talk to; none is asked. */
class KubeconfigOptionTest {
  @TempDir Path folder;

  @Command
  private static final class Line {
    @Mixin private KubeconfigOption kubeconfig;
  }

  @BeforeEach
  void writeKubeconfigs() throws IOException {
    write("home/.kube/config", "work");
    write("running/pki/admin.kubeconfig", "local");
    write("named", "named");
  }

  /** The node of a login comes between the two. */
  @ParameterizedTest(name = "KUBECONFIG={0}, local cluster {1}: {2}, then {3}")
  @CsvSource({
    "'',      running, local, work",
    "'',      stopped, none,  work",
    "named,   running, named, none",
    "missing, running, none,  none",
  })
  void theClusterOfTheHomeFolderIsTheLastResort(
      String variable, String state, String first, String last) {
    var environment = environment(variable, state);

    assertThat(parse().find(environment).map(KubeconfigContext::name).orElse("none"))
        .isEqualTo(first);
    assertThat(parse().standard(environment).map(KubeconfigContext::name).orElse("none"))
        .isEqualTo(last);
  }

  @Test
  void aNamedContextIsTakenFromTheHomeFolderToo() {
    var found = parse("--context", "work").find(environment("", "running"));

    assertThat(found).map(KubeconfigContext::server).contains("https://work.test");
  }

  @Test
  void anUnknownContextIsNoOtherOne() {
    var file = folder.resolve("named");

    assertThatThrownBy(
            () ->
                parse("--kubeconfig", file.toString(), "--context", "work")
                    .find(environment("", "running")))
        .isInstanceOf(Failure.class)
        .hasMessage("there is no context work in " + file + ". It has: named");
  }

  private Map<String, String> environment(String variable, String state) {
    var environment = new HashMap<String, String>();
    environment.put("HOME", folder.resolve("home").toString());
    environment.put("MANDALA_STATE", folder.resolve(state).toString());
    if (!variable.isEmpty()) {
      environment.put("KUBECONFIG", folder.resolve(variable).toString());
    }
    return environment;
  }

  private void write(String file, String name) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(
        folder.resolve(file),
        """
        clusters: [{name: c, cluster: {server: "https://%1$s.test"}}]
        contexts: [{name: %1$s, context: {cluster: c}}]
        current-context: %1$s
        """
            .formatted(name));
  }

  private static KubeconfigOption parse(String... arguments) {
    var line = new Line();
    new CommandLine(line).parseArgs(arguments);
    return line.kubeconfig;
  }
}
