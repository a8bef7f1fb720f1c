package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** OpenClaw as its makers publish it, started from its template. */
@Isolated("installing its packages takes all processors for a minute or two")
class OpenClawIT {
  @RegisterExtension static final TinyModel TINY = new TinyModel();
  @RegisterExtension static final TestProject PROJECT = new TestProject("claws");

  @TempDir private Path parent;

  @Test
  void theTemplateAnswersThinksWithAModelOfTheInstallationAndKeepsItsState() {
    var folder = parent.resolve("claw").toString();
    mandala("agent", "new", "openclaw", folder).ok();

    mandala("agent", "push", folder, "--project", PROJECT.name(), "--no-wait").ok();
    TestCluster.await(PROJECT.agent("claw")::get)
        .atMost(Duration.ofMinutes(10))
        .until(
            () -> PROJECT.condition("claw", "Ready"),
            ready -> ready != null && "True".equals(ready.getStatus()));

    // It refuses clients that offer version 2 of HTTP without TLS.
    var url = PROJECT.agent("claw").get().getStatus().url();
    var member =
        "Authorization: Bearer "
            + mandala("token", "create", "--role=caller", "--project", PROJECT.name()).ok();
    TestCluster.await()
        .until(
            () -> Internet.visit(url, "-H", member), answer -> answer.out().contains("OpenClaw"));
    assertThat(Internet.visit(url).err()).contains("401");
    assertThat(inPod("openclaw", "--version")).contains("2026.9.6");
    var ask = "openclaw infer model run --gateway --json --prompt hello --model mandala/";
    assertThat(inPod("sh", "-c", ask + TinyModel.ID)).contains("\"ok\": true");

    var token = inPod("sh", "-c", "grep -o '\"token\": .*' ~/.openclaw/openclaw.json | sha256sum");
    mandala("agent", "restart", "claw", "--project", PROJECT.name()).ok();
    assertThat(inPod("sh", "-c", "grep -o '\"token\": .*' ~/.openclaw/openclaw.json | sha256sum"))
        .isEqualTo(token);
  }

  private static String inPod(String... command) {
    var exec = Stream.of("agent", "exec", "claw", "--project", PROJECT.name(), "--");
    return CommandLine.mandalaProcess(
            Stream.concat(exec, Arrays.stream(command)).toArray(String[]::new))
        .ok();
  }
}
