package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which passes a change to a file of this checkout discards. */
@EnabledIf(
    value = "network.mandala.suite.GroupInputsTest$Source#hasGit",
    disabledReason = "an unpacked source archive has no passes")
class GroupInputsTest {
  private static final Path CHECKOUT = Path.of("../..");
  private static final TestGroups GROUPS = TestGroups.load(CHECKOUT);
  private static final CheckoutFiles FILES = CheckoutFiles.load(CHECKOUT).orElseThrow();
  private static final Map<String, List<String>> INPUTS = inputsByGroup();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          docs/providers/prices.md | linters
          README.md                | linters
          docs/tutorial.md         | linters tenants
          **/e2e/NodesIT.java      | linters nodes
          **/ArchiverIT.java       | linters ledger
          tests/lint/test.sh       | linters lint
          """)
  void aDocumentOrATestCountsOnlyForTheGroupsThatReadIt(String file, String groups) {
    assertThat(discardedBy(file)).containsExactlyInAnyOrder(groups.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml",
    "cluster/lib.sh",
    "charts/mandala/values.yaml",
    "services/console/package-lock.json"
  })
  void anyOtherFileCountsForAllGroups(String file) {
    assertThat(discardedBy(file)).hasSameElementsAs(INPUTS.keySet());
  }

  @Test
  void aModuleCountsUnlessTheGroupRunsOnlyOtherModules() {
    assertThat(discardedBy("operator/src/main/**/Leadership.java"))
        .contains("core", "simulation", "gpu", "upgrade")
        .doesNotContain("ledger");
    assertThat(discardedBy("lib/money/accounting/src/main/**/Satoshis.java"))
        .contains("ledger", "simulation", "gpu");
  }

  @Test
  void aModuleCountsForTestsThatOpenFilesOutsideTheirOwn() {
    assertThat(discardedBy("services/market/src/test/resources/chart/market.yaml"))
        .contains("operator");
  }

  @Test
  void aHelperCountsForTheGroupsThatUseIt() {
    assertThat(discardedBy("**/e2e/Gitea.java")).contains("applications").doesNotContain("gpu");
    assertThat(discardedBy("**/simulation/Kubelet.java")).contains("basics", "simulation");
  }

  @Test
  void aGroupsScriptCountsForIt() {
    for (var group : GROUPS.groups()) {
      assertThat(INPUTS.get(group.name())).containsAll(group.scriptFile().stream().toList());
    }
  }

  @Test
  void aPageCountsForTheGroupsWhoseTestsOpenIt() {
    var opened = Pattern.compile("Path\\.of\\([^)]*docs[^)]*?([\\w-]+\\.md)\"");
    INPUTS.forEach(
        (group, inputs) ->
            assertThat(
                    inputs.stream()
                        .flatMap(file -> TestClass.of(file).stream())
                        .filter(
                            test ->
                                GROUPS.find(test).map(TestGroup::name).orElse("core").equals(group))
                        .flatMap(test -> opened.matcher(FILES.text(test.file())).results()))
                .as("add the page to the reads of " + group)
                .allMatch(
                    page -> inputs.stream().anyMatch(it -> it.endsWith("/" + page.group(1)))));
  }

  /** It is a class of its own, because the test's constants need Git. */
  static final class Source {
    private Source() {}

    static boolean hasGit() {
      return Files.exists(Path.of("../../.git"));
    }
  }

  private static List<String> discardedBy(String glob) {
    var files = FILES.paths().stream().filter(file -> Globs.matches(glob, file)).toList();
    assertThat(files).as(glob).hasSize(1);
    return INPUTS.keySet().stream()
        .filter(group -> INPUTS.get(group).contains(files.getFirst()))
        .toList();
  }

  private static Map<String, List<String>> inputsByGroup() {
    var inputs = new GroupInputs(GROUPS, FILES);
    return GROUPS.groups().stream().collect(Collectors.toMap(TestGroup::name, inputs::of));
  }
}
