package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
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
                  .filter(file -> file.matches(".*/test[^/]*\\.sh|\\.ci/lint")))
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
  void noGroupIsInTwoShardsOrAlsoOfEveryCommit() {
    assertThat(GROUPS.core().isCore()).isTrue();
    assertThat(GROUPS.shards().stream().flatMap(List::stream))
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(GROUPS.everyCommit());
  }

  @Test
  void theWorkflowRunsEveryOtherGroupForARelease() {
    var others = GROUPS.groups().stream().filter(GROUPS::isForReleases).map(TestGroup::name);

    assertThat(CHECKOUT.resolve(".github/workflows/tests.yaml"))
        .content()
        .contains("group: " + others.toList());
  }

  @Test
  void aShardTakesAboutHalfAnHourUnlessItIsOneGroupOfUpToNinetyMinutes() {
    for (int number : shardNumbers()) {
      assertThat(GROUPS.minutesOfShard(number))
          .as("the minutes of shard %d", number)
          .isBetween(20, GROUPS.shard(number).size() == 1 ? 90 : Batch.MOST_MINUTES);
    }
  }

  @Test
  void hashesSelectEveryShardButThatOfTheUpgrade() {
    var random = new Random(1);
    var others =
        shardNumbers().stream()
            .filter(number -> !GROUPS.shard(number).getFirst().name().equals("upgrade"))
            .toList();

    assertThat(
            Stream.generate(() -> "%040x".formatted(new BigInteger(160, random)))
                .limit(200)
                .map(GROUPS::shardOf))
        .hasSameElementsAs(others);
    assertThatThrownBy(() -> GROUPS.shard(0)).hasMessageContaining("from 1 to");
    assertThatThrownBy(() -> GROUPS.shard(GROUPS.shards().size() + 1))
        .hasMessageContaining("from 1 to");
  }

  @Test
  void ciRunsTheGroupsOfEveryCommit() {
    var all = String.join(",", GROUPS.everyCommit());

    assertThat(CHECKOUT.resolve(".github/workflows/tests.yaml")).content().contains(all);
    for (var name : GROUPS.everyCommit()) {
      assertThat(CHECKOUT.resolve(".ci/run"))
          .content()
          .contains(name.equals("core") ? "./mandala test |" : "./mandala test --group " + name);
    }
  }

  @Test
  void theWorkflowRunsEveryShard() {
    assertThat(CHECKOUT.resolve(".github/workflows/tests.yaml"))
        .content()
        .contains("shard: " + shardNumbers());
  }

  @Test
  void everyPreparingScriptExists() {
    assertThat(GROUPS.groups())
        .flatMap(group -> GROUPS.preparationOf(new Batch(List.of(group))))
        .allSatisfy(
            command -> assertThat(CHECKOUT.resolve(command.replaceFirst(" .*", ""))).exists());
  }

  /** The command {@code test --only} prepares for the group that has the class. */
  @Test
  void aClassOfEveryCommitGetsNoneOfThePreparationsThatNeedRoot() {
    var test = new TestClass("lib/money/ledger", "network.mandala.ledger.ConcurrencyIT");

    var batch = new Batch(List.of(GROUPS.find(test).orElseThrow()));

    assertThat(GROUPS.preparationOf(batch))
        .isNotEmpty()
        .doesNotContainAnyElementsOf(GROUPS.prepare());
  }

  private static List<Integer> shardNumbers() {
    return IntStream.rangeClosed(1, GROUPS.shards().size()).boxed().toList();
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
        TestReport.parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)), _ -> true)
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
    return new TestGroups(
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Stream.of(names).map(name -> group(name, 1)).toList());
  }

  private static TestGroup group(String name, int minutes) {
    return new TestGroup(name, "", minutes, List.of(name), null, null, null, null, null, null);
  }
}
