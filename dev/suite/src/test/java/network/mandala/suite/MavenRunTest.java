package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.suite.GroupResult.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MavenRunTest {
  private static final String DATA = "<testcase classname='p.DataIT$Nested' name='a' time='30'/>";
  private static final String GPU =
      "<testcase classname='p.GpuIT' name='b' time='10'>%s</testcase>";

  @TempDir Path checkout;

  @Test
  void aFailedTestFailsOnlyItsOwnGroup() throws IOException {
    assertThat(results(DATA + GPU.formatted("<failure/>")))
        .containsExactly(
            new GroupResult("data", Verdict.PASSED, 75),
            new GroupResult("gpu", Verdict.FAILED, 25));
  }

  @Test
  void aGroupWithASkippedTestOrASilentClassHasNoPass() throws IOException {
    for (var gpu : List.of("", GPU.formatted("") + GPU.formatted("<skipped/>"))) {
      assertThat(results(DATA + gpu))
          .extracting(GroupResult::verdict)
          .containsExactly(Verdict.PASSED, Verdict.INCOMPLETE);
    }
  }

  @Test
  void aFailureThatBelongsToNoClassFailsEveryGroup() throws IOException {
    var passed = DATA + GPU.formatted("");

    assertThat(results(passed, "the JVM was killed"))
        .extracting(GroupResult::verdict)
        .containsExactly(Verdict.FAILED, Verdict.FAILED);
    assertThat(results(passed + "<testcase classname='JUnit Jupiter'><error/></testcase>"))
        .extracting(GroupResult::verdict)
        .containsExactly(Verdict.FAILED, Verdict.FAILED);
  }

  /** All cases are in one report, as Failsafe may write those of classes that run at once. */
  private List<GroupResult> results(String cases, String... problems) throws IOException {
    var reports = Files.createDirectories(checkout.resolve("tests/target/failsafe-reports"));
    Files.writeString(
        reports.resolve("TEST-p.DataIT.xml"),
        "<testsuite name='p.DataIT'>" + cases + "</testsuite>");
    var groups = List.of("data", "gpu");
    var time = Duration.ofSeconds(100);
    var steps =
        new MavenRun("end to end", null, time, List.of(problems))
            .results(
                groups,
                Map.of(
                    "data", List.of(new TestClass("tests", "p.DataIT")),
                    "gpu", List.of(new TestClass("tests", "p.GpuIT"))),
                classes -> TestReport.read(checkout, Instant.EPOCH, classes));
    return groups.stream().map(group -> GroupResult.of(group, steps, time, List.of())).toList();
  }
}
