package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.OutputFormat;
import org.junit.jupiter.api.Test;

class TestGroupsTest {
  private static final Path CHECKOUT = Path.of("../..");
  private static final TestGroups GROUPS = TestGroups.load(CHECKOUT);
  private static final List<TestClass> CLASSES = TestClass.loadAll(CHECKOUT);

  @Test
  void everyTestWithServersIsInAGroup() {
    assertThat(CLASSES)
        .filteredOn(TestClass::needsServers)
        .isNotEmpty()
        .filteredOn(test -> GROUPS.find(test).isEmpty())
        .as("add these to " + TestGroups.FILE)
        .isEmpty();
    assertThat(GROUPS.find(new TestClass("tests", "network.mandala.tests.e2e.NewIT"))).isEmpty();
  }

  @Test
  void everyTestScriptIsInAGroup() throws IOException {
    try (var files = Files.walk(CHECKOUT, 3)) {
      assertThat(
              files
                  .map(file -> CHECKOUT.relativize(file).toString())
                  .filter(file -> file.matches(".*/test[^/]*\\.sh")))
          .hasSameElementsAs(
              GROUPS.groups().stream().flatMap(group -> group.scriptFile().stream()).toList());
    }
  }

  @Test
  void everyGroupHasTestsAndWhatTheyNeed() {
    assertThat(GROUPS.groups()).extracting(TestGroup::name).doesNotHaveDuplicates();
    for (var group : GROUPS.groups()) {
      assertThat(GROUPS.inputsOf(group, CLASSES))
          .as(group.name())
          .hasSizeGreaterThan(group.sources().size())
          .allSatisfy(input -> assertThat(CHECKOUT.resolve(input)).exists());
      if (GROUPS.classesOf(group, CLASSES).stream().anyMatch(TestClass::needsCluster)) {
        assertThat(group.cluster()).as(group.name()).isEqualTo(TestGroup.ClusterUse.INSTALLED);
      }
    }
  }

  @Test
  void theMostRecentlyChangedGroupsComeFirst() {
    var groups = groups("core", "cli", "bridge", "gateway");
    var commits =
        List.of(
            List.of("client/a", "core/a"), List.of("gateway/a"), List.of("bridge/a", "gateway/b"));

    assertThat(groups.byLastChange(commits, List.of()))
        .extracting(TestGroup::name)
        .containsExactly("gateway", "bridge", "cli");
  }

  @Test
  void aRunResumesAtTheNamedGroup() {
    assertThat(groups("a", "b", "c").from("b"))
        .extracting(TestGroup::name)
        .containsExactly("b", "c");
    assertThatThrownBy(() -> GROUPS.from("nothing")).hasMessageContaining("--list");
  }

  @Test
  void groupsThatDoNotFitAreNamedAndAFailureStopsNoOther() {
    var now = new AtomicReference<>(Instant.EPOCH);
    var said = new StringWriter();
    var console =
        new Console(new PrintWriter(said), new PrintWriter(said), OutputFormat.TEXT, now::get);

    var summary =
        new GroupSchedule(console, now::get)
            .run(
                List.of(group("a", 5), group("b", 4), group("c", 3), group("d", 1)),
                Duration.ofMinutes(10),
                group -> {
                  now.updateAndGet(time -> time.plus(Duration.ofMinutes(7)));
                  return List.of(StepResult.skipped(group.name(), "broken"));
                });

    assertThat(summary.steps()).extracting(StepResult::name).containsExactly("a", "c");
    assertThat(summary.ok()).isFalse();
    assertThat(said.toString()).contains("--group b,d");
  }

  @Test
  void inCiSkippedTestsAndSilentClassesFailUnlessAllowed() throws XMLStreamException {
    var xml =
        """
        <testsuite name="p.HelmIT">
          <testcase classname="p.HelmIT" name="renders"><skipped message="no helm"/></testcase>
          <testcase classname="p.TableIT[1]" name="holds"/>
          <testcase classname="p.DockerTest" name="starts"><skipped/></testcase>
        </testsuite>
        """;

    var report =
        TestReport.parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)))
            .expecting(
                List.of(
                    new TestClass("m", "p.HelmIT"),
                    new TestClass("m", "p.TableIT"),
                    new TestClass("m", "p.NodeIT")))
            .failingSkips(List.of("DockerTest"));

    assertThat(report.count()).isEqualTo(new TestCount(1, 2, 1));
    assertThat(report.failures())
        .containsExactly(
            "skipped in CI: HelmIT.renders: no helm",
            "skipped in CI: NodeIT: none of its tests ran");
  }

  private static TestGroups groups(String... names) {
    return new TestGroups(List.of(), Stream.of(names).map(name -> group(name, 1)).toList());
  }

  private static TestGroup group(String name, int minutes) {
    return new TestGroup(name, "", minutes, List.of(name), null, null, null, null, null);
  }
}
