package network.mandala.tests.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import network.mandala.bridge.testing.RawClient;
import network.mandala.crds.project.Project;
import network.mandala.identity.bsv.WalletKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commands in the pod of an agent, by its owner with a kubeconfig and by its owner with a key. */
class ExecIT {
  private static final String NODE =
      System.getenv().getOrDefault("MANDALA_NODE", "http://localhost:7777");
  private static final int MEGABYTE = 1 << 20;
  private static final String PROCESSES =
      "for p in /proc/[0-9]*/cmdline; do tr '\\0' ' ' <$p; echo; done 2>/dev/null";

  @TempDir static Path home;
  @TempDir static Path others;
  @TempDir static Path files;

  private static String project;

  /** With which rights a person asks. */
  enum With {
    KUBECONFIG,
    KEY
  }

  /** How a command ended; its output may be no text. */
  private record Result(int exitCode, byte[] out, String err) {}

  /** An agent whose command line tool lies in node_modules/.bin. */
  @BeforeAll
  static void push() throws Exception {
    var source = Files.createDirectories(files.resolve("source"));
    Files.writeString(
        source.resolve("package.json"),
        """
        {"name": "bot", "scripts": {"start": "node index.js"}, "dependencies": {"tool": "file:./tool"}}
        """);
    Files.writeString(
        source.resolve("index.js"),
        "require('http').createServer((q, a) => a.end('up')).listen(process.env.PORT)\n");
    var tool = Files.createDirectories(source.resolve("tool"));
    Files.writeString(
        tool.resolve("package.json"),
        """
        {"name": "tool", "version": "1.0.0", "bin": {"bot-tool": "cli.js"}}
        """);
    Files.writeString(
        tool.resolve("cli.js"),
        "#!/usr/bin/env node\nconsole.log('tool of ' + process.env.MANDALA_AGENT)\n");
    key(home, "login").ok();
    key(others, "login").ok();
    project =
        new ObjectMapper()
            .readTree(key(home, "project", "create", "exec", "--output", "json").ok())
            .at("/metadata/name")
            .textValue();
    CommandLine.mandala("ledger", "credit", project, "100000", "--reason", "a test of exec").ok();
    // So the local cluster gets the image of the language.
    CommandLine.mandala("agent", "push", source.toString(), "--project", project, "--name", "bot")
        .ok();
  }

  @AfterAll
  static void cleanUp() {
    if (project != null) {
      TestCluster.client().resources(Project.class).withName(project).delete();
    }
  }

  @ParameterizedTest
  @EnumSource
  void theCommandOfAPackageRunsWithTheAgentsEnvironment(With with) throws Exception {
    var result = exec(with, "", "bot-tool");

    assertThat(result.err()).isEmpty();
    assertThat(result.out()).asString(UTF_8).isEqualTo("tool of bot\n");
    assertThat(result.exitCode()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void itsExitCodeAndItsErrorsAreHandedOn(With with) throws Exception {
    var result = exec(with, "", "sh", "-c", "pwd; echo wrong >&2; exit 42");

    assertThat(result.exitCode()).isEqualTo(42);
    assertThat(result.out()).asString(UTF_8).isEqualTo("/app\n");
    assertThat(result.err()).isEqualTo("wrong\n");
  }

  @ParameterizedTest
  @EnumSource
  void aCommandThatIsNotThereSaysSo(With with) throws Exception {
    var result = exec(with, "", "no-such-program");

    assertThat(result.exitCode()).isEqualTo(127);
    assertThat(result.err()).contains("no-such-program");
  }

  @ParameterizedTest
  @EnumSource
  void withoutACommandAShellReadsTheInput(With with) throws Exception {
    assertThat(exec(with, "echo $((6 * 7))\n").out()).asString(UTF_8).isEqualTo("42\n");
  }

  @ParameterizedTest
  @EnumSource
  void aMegabyteGoesThereAndComesBackUnchanged(With with) throws Exception {
    var bytes = new byte[MEGABYTE];
    new Random(1).nextBytes(bytes);

    var result = run(with, bytes, "cat");

    assertThat(result.exitCode()).isZero();
    assertThat(Arrays.equals(result.out(), bytes)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aCommandEndsWhenItsCallerGoesAway(With with) throws Exception {
    var seconds = with == With.KEY ? "98761" : "98762";
    var caller =
        builder(with, List.of("sleep", seconds))
            .redirectErrorStream(true)
            .redirectOutput(files.resolve("gone-" + with).toFile())
            .start();
    TestCluster.await().until(() -> processes().contains("sleep " + seconds));

    if (with == With.KEY) {
      caller.destroyForcibly();
    } else {
      caller.destroy(); // As Ctrl-C does.
    }

    TestCluster.await().until(() -> !processes().contains("sleep " + seconds));
  }

  /** A container's shared memory holds 64 MiB. */
  @ParameterizedTest
  @EnumSource
  void aCopyOntoAFullDiskEndsWithTheCause(With with) throws Exception {
    var file = Files.write(files.resolve("large"), new byte[100 * MEGABYTE]).toString();
    String[] copy = {"agent", "cp", file, "bot:/dev/shm/large", "--project", project};

    var result = with == With.KEY ? key(home, copy) : CommandLine.mandala(copy);

    assertThat(result.failed()).contains("No space left on device");
  }

  @Test
  void aKeyWithoutARoleInTheProjectIsRefused() {
    var refused = key(others, "agent", "exec", "bot", "--project", project, "--", "ls").failed();

    assertThat(refused).contains("(403)");
  }

  @Test
  void anAgentOfAnotherProjectIsNotFound() {
    var elsewhere =
        CommandLine.mandala("agent", "exec", "bot", "--project", "demo", "--", "ls").failed();

    assertThat(elsewhere).contains("no agent", "bot", "demo");
  }

  @Test
  void theProjectsLogSaysWhoRanWhatWithoutItsArguments() throws Exception {
    exec(With.KEY, "", "sh", "-c", "echo secret-of-arguments; exit 9");

    var key = WalletKey.parse(Files.readString(home.resolve("mandala/key")).strip());
    var client = new RawClient(key, NODE).shakeHands();
    client.send(client.post("/api/v1/register", "{}"));
    var log =
        client
            .send(client.post("/api/v1/project/" + project + "/logs/project", "{}"))
            .body()
            .path("logs")
            .asText();

    assertThat(log)
        .contains(key.publicKey().hex() + " runs sh in agent bot")
        .containsPattern("sh, run by .* in agent bot, ended after \\d+ s with exit code 9")
        .doesNotContain("secret-of-arguments");
  }

  private static String processes() throws Exception {
    return new String(exec(With.KUBECONFIG, "", "sh", "-c", PROCESSES).out(), UTF_8);
  }

  private static Result exec(With with, String input, String... command) throws Exception {
    return run(with, input.getBytes(UTF_8), command);
  }

  private static Result run(With with, byte[] input, String... command) throws Exception {
    var in = Files.createTempFile(files, "in", "");
    var out = Files.createTempFile(files, "out", "");
    var err = Files.createTempFile(files, "err", "");
    Files.write(in, input);
    var process =
        builder(with, List.of(command))
            .redirectInput(in.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("it ends").isTrue();
    return new Result(process.exitValue(), Files.readAllBytes(out), Files.readString(err));
  }

  private static ProcessBuilder builder(With with, List<String> command) throws IOException {
    var all =
        new ArrayList<>(
            List.of(
                CommandLine.CHECKOUT.resolve("mandala").toString(),
                "agent",
                "exec",
                "bot",
                "--project",
                project));
    if (with == With.KEY) {
      all.addAll(List.of("--remote", NODE));
    }
    all.add("--");
    all.addAll(command);
    var builder = new ProcessBuilder(all);
    if (with == With.KEY) {
      builder.environment().putAll(withoutKubeconfig(home));
    }
    return builder;
  }

  private static CommandLine.Result key(Path config, String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    int end = all.indexOf("--");
    all.addAll(end < 0 ? all.size() : end, List.of("--remote", NODE));
    return CommandLine.mandala(withoutKubeconfig(config), all.toArray(String[]::new));
  }

  private static Map<String, String> withoutKubeconfig(Path config) {
    return Map.of(
        "XDG_CONFIG_HOME", config.toString(),
        "KUBECONFIG", "/nowhere",
        "MANDALA_STATE", "/nowhere");
  }
}
