package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.JobPhase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Jobs that bring a program. */
class ProgramsIT {
  @RegisterExtension static final TestProject PROJECT = new TestProject("programs");

  @TempDir Path folder;

  /** It tries the API server, and its own project: neither may answer. */
  @Test
  void aProgramReadsItsPromptReachesNobodyAndLeavesAnAnswerWithAReceipt() throws IOException {
    var answer =
        submit(
            """
            import os, socket
            def knock(host, port):
                try: socket.create_connection((host, port), 3); return 'open'
                except OSError: return 'shut'
            words = open(os.environ['MANDALA_INPUT']).read().upper()
            doors = knock('10.43.0.1', 443) + ' ' + knock('10.43.0.20', 5000)
            open(os.environ['MANDALA_OUTPUT'], 'w').write(words + ' ' + doors)
            """,
            "--name",
            "upper",
            "--wait",
            "hello");

    assertThat(answer.ok()).isEqualTo("HELLO shut shut");
    var receipt = folder.resolve("receipt.json");
    Files.writeString(
        receipt, mandala("job", "receipt", "upper", "--project", PROJECT.name()).ok());
    mandala("receipt", "verify", receipt.toString()).ok();
  }

  @Test
  void anAnswerThatIsNoTextComesFromTheRegistry() throws IOException {
    submit(
            "import os; open(os.environ['MANDALA_OUTPUT'], 'wb').write(bytes(range(256)) * 40000)",
            "--name",
            "bytes",
            "none")
        .ok();
    var job =
        TestCluster.client()
            .resources(InferenceJob.class)
            .inNamespace(PROJECT.namespace())
            .withName("bytes");
    TestCluster.await(job::get)
        .until(
            () -> job.get().getStatus(),
            status -> status != null && status.phase() == JobPhase.COMPLETED);
    assertThat(mandala("job", "get", "bytes", "--project", PROJECT.name()).ok())
        .containsIgnoringCase("Completed");

    var file = folder.resolve("answer");
    mandala("job", "output", "bytes", "--project", PROJECT.name(), "--out", file.toString()).ok();

    assertThat(Files.size(file)).isEqualTo(256 * 40_000);
    assertThat(Files.readAllBytes(file)).startsWith(0, 1, 2).endsWith(254, 255);

    var token = mandala("token", "create", "-p", PROJECT.name()).ok();
    var bridged = folder.resolve("bridged");
    mandala(
            Map.of("MANDALA_TOKEN", token),
            "job",
            "output",
            "bytes",
            "--remote",
            Tenant.BRIDGE,
            "--out",
            bridged.toString())
        .ok();
    assertThat(bridged).hasSameBinaryContentAs(file);
  }

  @Test
  void aProgramThatFailsSaysSoWithItsLastWords() {
    assertThat(submit("raise SystemExit('no such word')", "--wait", "none").failed())
        .contains("exit code 1", "no such word");
  }

  private static CommandLine.Result submit(String program, String... more) {
    var start =
        Stream.of(
            "job",
            "submit",
            "--project",
            PROJECT.name(),
            "--image",
            "10.43.0.20:5000/mandala/python:1",
            "--arg=python3",
            "--arg=-c",
            "--arg=" + program);
    return mandala(Stream.concat(start, Stream.of(more)).toArray(String[]::new));
  }
}
