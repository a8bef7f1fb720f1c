package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.suite.GroupResult.Verdict;
import network.mandala.suite.TestGroup.ClusterUse;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import org.junit.jupiter.api.Test;

class GroupScheduleTest {
  private final StringWriter said = new StringWriter();
  private final List<String> events = new ArrayList<>();
  private Instant now = Instant.EPOCH;

  @Test
  void groupsThatDoNotFitAreNamedAndAFailureStopsNoOther() {
    var summary = run(10, Map.of(), script("a", 5), script("b", 4), script("c", 3), script("d", 1));

    assertThat(events).containsExactly("[a]", "a FAILED 420", "[c]", "c FAILED 420");
    assertThat(summary.ok()).isFalse();
    assertThat(said.toString()).contains("--group b,d");
  }

  @Test
  void groupsOfOneKindShareARunAndItsTime() {
    run(
        999,
        Map.of(),
        classes("core", 5, ClusterUse.INSTALLED),
        classes("data", 20, ClusterUse.INSTALLED),
        classes("bridge", 5, ClusterUse.NONE),
        script("fuzz", 5),
        classes("nodes", 20, ClusterUse.INSTALLED),
        classes("gpu", 5, ClusterUse.INSTALLED),
        classes("mesh", 5, ClusterUse.NONE));

    assertThat(batches())
        .containsExactly("[core]", "[data, gpu]", "[bridge, mesh]", "[fuzz]", "[nodes]");
    assertThat(events).containsSequence("[data, gpu]", "data FAILED 210", "gpu FAILED 210");
  }

  @Test
  void aGroupJoinsOnlyIfTheWholeBatchFits() {
    run(10, Map.of(), classes("a", 6, ClusterUse.NONE), classes("b", 6, ClusterUse.NONE));

    assertThat(batches()).containsExactly("[a]");
  }

  @Test
  void failuresRunFirstAndAloneAndWhatDeletesTheClusterRunsLast() {
    run(
        999,
        Map.of(
            "gpu",
            new GroupResult("gpu", Verdict.FAILED, 1),
            "data",
            new GroupResult("data", Verdict.PASSED, 1)),
        classes("helm", 5, ClusterUse.REPLACED),
        classes("data", 5, ClusterUse.INSTALLED),
        classes("gpu", 5, ClusterUse.INSTALLED));

    assertThat(batches()).containsExactly("[gpu]", "[data]", "[helm]");
  }

  /** Each batch fails after seven minutes. */
  private Summary run(int minutes, Map<String, GroupResult> latest, TestGroup... groups) {
    var console =
        new Console(new PrintWriter(said), new PrintWriter(said), OutputFormat.TEXT, () -> now);
    return new GroupSchedule(
            console,
            () -> now,
            List.of(),
            results ->
                results.forEach(
                    result ->
                        events.add(
                            result.group() + " " + result.verdict() + " " + result.seconds())))
        .run(
            GroupSchedule.stages(List.of(groups), latest),
            Duration.ofMinutes(minutes),
            batch -> {
              events.add(batch.names().toString());
              now = now.plus(Duration.ofMinutes(7));
              return List.of(
                  StepResult.failed(batch.names(), "checks", "broken", Duration.ZERO, null));
            });
  }

  private Stream<String> batches() {
    return events.stream().filter(event -> event.startsWith("["));
  }

  private static TestGroup script(String name, int minutes) {
    return new TestGroup(name, "", minutes, List.of(), null, "test.sh", null, null, null, null);
  }

  private static TestGroup classes(String name, int minutes, ClusterUse cluster) {
    return new TestGroup(
        name, "", minutes, List.of(), List.of("*"), null, null, cluster, null, null);
  }
}
