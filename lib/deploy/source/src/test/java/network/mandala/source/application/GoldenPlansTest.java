package network.mandala.source.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.plan.Deployed;
import network.mandala.plan.PlanRequest;
import network.mandala.source.FolderFiles;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the whole plans of small applications with golden files. {@code NAME.in.txt} is a {@link
 * SampleApplication}, and {@code NAME.out.txt} its {@link PlanReport}. {@code -Dgolden.write}
 * rewrites the latter.
 *
 * <p>A name that begins with {@code field-} or {@code example-} names an application and claims
 * nothing of its plan, since this test sees neither agent-manifest.json nor a running program. An
 * input that begins with "This plan is wrong" pins a known fault.
 */
class GoldenPlansTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden");

  static List<String> samples() throws IOException {
    try (var files = Files.list(GOLDEN)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".in.txt"))
          .map(name -> name.replace(".in.txt", ""))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aSampleKeepsItsPlans(String name) throws IOException {
    assertGolden(name, SampleApplication.parse(Files.readString(GOLDEN.resolve(name + ".in.txt"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"assistant", "guestbook", "hello-node", "hello-python", "paid-api"})
  void anExampleKeepsItsPlans(String name) throws IOException {
    var files = FolderFiles.in(Path.of("../../../examples", name));

    assertGolden(
        "example-" + name, new PlanReport(files, files, PlanRequest.NONE, Deployed.NOTHING));
  }

  private static void assertGolden(String name, PlanReport report) throws IOException {
    var golden = GOLDEN.resolve(name + ".out.txt");
    if (System.getProperty("golden.write") != null) {
      Files.writeString(golden, report.text());
    }
    assertThat(report.text()).as("%s", golden).isEqualTo(Files.readString(golden));
  }
}
