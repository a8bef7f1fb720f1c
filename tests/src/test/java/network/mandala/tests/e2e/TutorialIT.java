package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A tenant with only a key pastes each shell block of docs/tutorial.md, in order. */
@Order(TestCluster.LONG_RUNNING)
class TutorialIT {
  private static final Pattern BLOCK =
      Pattern.compile("(?s)```sh\n(.*?)```\n(?:\n```text\n(.*?)```)?");

  /** Each block inherits the variables and the folder of the one before it. */
  private static final String SHELL =
      """
      set -aeo pipefail
      exec </dev/null 2>&1
      cd "$XDG_CONFIG_HOME"
      if [ -f variables ]; then . ./variables; cd "$PWD"; fi
      eval "$1"
      export -p >"$XDG_CONFIG_HOME/variables"
      """;

  @RegisterExtension static final TinyModel TINY = new TinyModel();

  @TempDir Path home;

  /** Commands, and the output that the page shows below them, or null if it shows none. */
  private record Block(String commands, String shown) {}

  @AfterEach
  void deleteWhatAFailureLeft() {
    shell("mandala project delete tutorial");
  }

  @Test
  void aTemplateBecomesAnAgentWithADatabaseALoginAndABill() throws IOException {
    var blocks =
        BLOCK
            .matcher(Files.readString(Path.of("../docs/tutorial.md")))
            .results()
            .map(match -> new Block(match.group(1), match.group(2)))
            .iterator();

    run(blocks.next(), "knows you as");
    run(blocks.next(), "credited 1000000 sat");
    run(blocks.next(), "(?m)^tiny ");
    run(blocks.next(), "(?m)^http://helpdesk\\.tutorial-\\w{6}\\.\\S+/$");
    run(blocks.next(), "Only members", "(?m)^401$");
    run(blocks.next(), "\"model\":\"tiny\"", "\"costMillisatoshis\":[1-9]");
    run(blocks.next());
    run(blocks.next(), "(?m)^http://helpdesk\\.");
    run(blocks.next(), Pattern.quote("[{\"question\":\"When is high tide?\"}]"));
    run(blocks.next(), "(?m)^\\[]$");
    run(blocks.next(), "token:\\d+ +\\| When is high tide\\?", "\\(1 row\\)");
    var bill = blocks.next();
    TestCluster.await()
        .pollInterval(Duration.ofSeconds(15))
        .untilAsserted(() -> run(bill, "PROGRAM +DATABASES .*MODELS", "(?m)^helpdesk +\\d"));
    run(blocks.next(), "are valid");
    run(blocks.next());
    run(blocks.next());

    assertThat(blocks).as("blocks that were not run").isExhausted();
    assertThat(shell("mandala project list").ok()).doesNotContain("tutorial");
  }

  /** Each pattern must occur both in the real output and in the page's. */
  private void run(Block block, String... patterns) {
    var output = shell(block.commands().replace("http://localhost:7777", Tenant.BRIDGE)).ok();
    for (var pattern : patterns) {
      assertThat(output).as("the output of %s", block.commands()).containsPattern(pattern);
      assertThat(block.shown()).as("the page below %s", block.commands()).containsPattern(pattern);
    }
  }

  private CommandLine.Result shell(String commands) {
    var environment =
        Map.of(
            "PATH",
            CommandLine.CHECKOUT + ":" + System.getenv("PATH"),
            "XDG_CONFIG_HOME",
            home.toString(),
            "KUBECONFIG",
            "/nowhere");
    return CommandLine.run(environment, "bash", "-c", SHELL, "tutorial", commands);
  }
}
