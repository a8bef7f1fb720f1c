package network.mandala.tests.docs;

import static java.util.Map.entry;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The catalog of labels and annotations agrees with the code, the chart and the scripts. */
class KeyCatalogTest {
  private static final List<CatalogEntry> CATALOG = CatalogEntry.loadAll();

  /**
   * API versions, URLs, devices in receipts, Go packages and the benchmark's own group are no keys.
   */
  private static final String KEY =
      "(?<![\\w.-]|//|apis/|gpu/)((?![\\w.-]*bench\\.)[\\w.-]*mandala\\.network/(?!v1alpha1|benchmarks/)[\\w%-]*)";

  /** These look like keys, but begin an API version or name the controller that reports events. */
  private static final Set<String> NO_KEYS =
      Set.of(
          "AgentFile.java mandala.network/",
          "ResourceKind.java mandala.network/",
          "Events.java mandala.network/operator");

  /** These modules do not depend on crds, so they spell the keys of their messages and samples. */
  private static final String WITHOUT_CRDS = "(dev/images|lib/deploy/plan)/.*";

  /** The folders with the code that only this writer or reader runs. */
  private static final Map<String, String> OWN_CODE =
      Map.ofEntries(
          entry("client", "(cli/tenant|lib/tenant/(?!kubeconfig)[^/]+|services/bridge)/.*"),
          entry("admin", "cli/admin/.*"),
          entry("operator", "operator/.*"),
          entry("webhook", "webhook/.*"),
          entry("activator", "services/activator/.*"),
          entry("gateway", "services/gateway/.*"),
          entry("market", "services/market/.*"),
          entry("console", "services/console/src/.*"),
          entry("chart", "charts/mandala/(Chart.yaml|templates/.*\\.(yaml|tpl))"),
          entry("script", "cluster/.*"));

  /** A use in one of these libraries may be on behalf of any of {@link #LIBRARY_USERS}. */
  private static final String LIBRARIES = "(crds|lib/(?!tenant/(?!kubeconfig))[^/]+/[^/]+)/.*";

  private static final Set<String> LIBRARY_USERS = Set.of("client", "admin", "operator");

  private static final List<Snippet> JAVA =
      Manual.files("(?!" + CatalogEntry.FOLDER + ").*/src/main/java/.*\\.java").toList();

  private static final List<Snippet> OUTSIDE_JAVA =
      Manual.files("(?!.*/src/test/).*\\.(yaml|tpl|txt|sh|py|go|tsx?)|mandala")
          .flatMap(KeyCatalogTest::keysIn)
          .toList();

  /** The released constants of crds only repeat the catalog, so they count as no use. */
  private static final Map<String, List<Snippet>> CONSTANTS =
      JAVA.stream()
          .map(file -> file.replace("@Deprecated[^;]*;", ""))
          .flatMap(file -> file.find("\\b((?:LabelKeys|\\w+Annotations)\\.[A-Z_]+)\\b"))
          .collect(groupingBy(Snippet::text));

  @Test
  void eachKeyStandsOnce() {
    assertThat(CATALOG).extracting(CatalogEntry::key).doesNotHaveDuplicates();
  }

  @Test
  void javaTakesItsKeysFromTheCatalog() {
    assertThat(
            JAVA.stream()
                .filter(file -> !isIn(file, WITHOUT_CRDS))
                .flatMap(KeyCatalogTest::keysIn)
                .filter(key -> !NO_KEYS.contains(key.file().getFileName() + " " + key.text())))
        .as("use a constant of %s", CatalogEntry.FOLDER)
        .isEmpty();
  }

  @Test
  void javaUsesNoDeprecatedNameOfAKey() {
    var deprecated =
        JAVA.stream()
            .filter(file -> isIn(file, "crds/.*"))
            .flatMap(file -> file.find("@Deprecated\\s+public static final String (\\w+)"))
            .map(name -> name.file().getFileName().toString().replace("java", name.text()))
            .collect(toSet());

    assertThat(deprecated).contains("PodLabels.AGENT");
    assertThat(JAVA.stream().flatMap(file -> file.find("\\b([A-Z]\\w+\\.[A-Z_]+)\\b")))
        .filteredOn(use -> deprecated.contains(use.text()))
        .isEmpty();
  }

  @Test
  void whatCannotUseTheCatalogSpellsOnlyItsKeys() {
    var inJava =
        JAVA.stream().filter(file -> isIn(file, WITHOUT_CRDS)).flatMap(KeyCatalogTest::keysIn);
    var inManual =
        Manual.files("(?!docs/reference/labels.md|CHANGELOG.md).*\\.md")
            .flatMap(KeyCatalogTest::keysIn);

    assertThat(Stream.of(inJava, inManual, OUTSIDE_JAVA.stream()).flatMap(keys -> keys))
        .isNotEmpty()
        .filteredOn(key -> CATALOG.stream().noneMatch(entry -> entry.matches(key.text())))
        .as("add it to %s", CatalogEntry.FOLDER)
        .isEmpty();
  }

  @Test
  void everyKeyIsUsed() {
    assertThat(CATALOG).filteredOn(entry -> usesOf(entry).isEmpty()).isEmpty();
  }

  /** It cannot tell writing from reading, nor which component calls a library. */
  @Test
  void theWritersAndReadersOfAKeyAreTheComponentsThatUseIt() {
    var softly = new SoftAssertions();
    for (var entry : CATALOG) {
      var uses = usesOf(entry);
      var certain =
          OWN_CODE.keySet().stream()
              .filter(party -> uses.stream().anyMatch(use -> isIn(use, OWN_CODE.get(party))))
              .collect(toSet());
      var possible = new HashSet<>(certain);
      if (uses.stream().anyMatch(use -> isIn(use, LIBRARIES))) {
        possible.addAll(LIBRARY_USERS);
      }
      var named =
          Stream.concat(entry.writers().stream(), entry.readers().stream())
              .filter(OWN_CODE::containsKey)
              .collect(toSet());

      softly.assertThat(certain).as("components that use %s", entry).isSubsetOf(named);
      softly.assertThat(named).as("writers and readers of %s", entry).isSubsetOf(possible);
    }
    softly.assertAll();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"labels": {"mandala.network/agent": "a"}}   | mandala.network/agent
          Api.GROUP + "/order"                         | mandala.network/order
          "mandala.network" + "/" + "order"            | mandala.network/order
          "mandala.network/" + name                    | mandala.network/
          "one-off.mandala.network/" + id              | one-off.mandala.network/
          "/metadata/labels/mandala.network~1fork"     | mandala.network/fork
          {.metadata.labels.mandala\\.network/agent}   | mandala.network/agent
          apiVersion: mandala.network/v1alpha1         |
          "/apis/" + Api.GROUP + "/"                   |
          https://mandala.network/builder              |
          """)
  void aKeyIsFoundHoweverItIsSpelled(String text, String key) {
    assertThat(keysIn(new Snippet(Path.of("sample"), text)).map(Snippet::text))
        .containsExactlyElementsOf(Stream.ofNullable(key).toList());
  }

  /** It first joins concatenated texts, and undoes the escapes of JSONPath and JSON Pointer. */
  private static Stream<Snippet> keysIn(Snippet file) {
    return Stream.of(file)
        .filter(it -> it.text().contains("Api.GROUP") || it.text().contains(".network"))
        .flatMap(
            it ->
                it.replace("Api\\.GROUP", "\"mandala.network\"")
                    .replace("\"\\s*\\+\\s*\"", "")
                    .replace(
                        "(?:\\.(?:labels|annotations)\\.)?mandala\\\\+\\.network",
                        " mandala.network")
                    .replace("mandala\\.network~1", "mandala.network/")
                    .find(KEY));
  }

  private static List<Snippet> usesOf(CatalogEntry entry) {
    return Stream.concat(
            CONSTANTS.getOrDefault(entry.constant(), List.of()).stream(),
            OUTSIDE_JAVA.stream().filter(key -> entry.matches(key.text())))
        .toList();
  }

  private static boolean isIn(Snippet snippet, String pathRegex) {
    return Manual.ROOT.relativize(snippet.file()).toString().matches(pathRegex);
  }
}
