package network.mandala.tests.docs;

import static java.util.Map.entry;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import org.junit.jupiter.api.Test;

/**
 * The reference of labels and annotations is made of the catalog; {@code -Ddocs.write} rewrites it.
 */
class LabelsPageTest {
  private static final Path PAGE = Manual.ROOT.resolve("docs/reference/labels.md");
  private static final List<CatalogEntry> CATALOG = CatalogEntry.loadAll();
  private static final List<String> PEOPLE = List.of("tenant", "provider");

  /** The words of {@code on} with their headings, in the order of the page. */
  private static final List<Map.Entry<String, String>> OBJECTS =
      List.of(
          entry("Resource", "Any custom resource"),
          entry("Agent", "Agent"),
          entry("Project", "Project"),
          entry("InferenceJob", "InferenceJob"),
          entry("Any", "Objects of several kinds"),
          entry("Pod", "Pod"),
          entry("Deployment", "Deployment"),
          entry("StatefulSet", "StatefulSet"),
          entry("ControllerRevision", "ControllerRevision"),
          entry("Job", "Job"),
          entry("Service", "Service"),
          entry("Ingress", "Ingress"),
          entry("Lease", "Lease of an agent"),
          entry("Claim", "PersistentVolumeClaim"),
          entry("Secret", "Secret"),
          entry("ConfigMap", "ConfigMap"),
          entry("Namespace", "Namespace"),
          entry("Node", "Node"),
          entry("Chart", "Helm chart"),
          entry("Image", "Image in containerd"));

  private static final List<Map.Entry<String, String>> PARTIES =
      List.of(
          entry("tenant", "A tenant, with kubectl or a manifest"),
          entry("provider", "The provider, with kubectl"),
          entry("client", "The tenant's commands, and the bridge"),
          entry(
              "admin",
              "The provider's commands. A restore or a rollback also adjusts keys of other writers"),
          entry("operator", "The operator"),
          entry("webhook", "The admission webhook"),
          entry("activator", "The activator, which is also the access proxy"),
          entry("gateway", "The gateway for models"),
          entry("market", "The market of the open network"),
          entry("console", "The web console"),
          entry("chart", "The Helm chart, with its admission policies and network policies"),
          entry("script", "The scripts that run on a K3s server"),
          entry(
              "Kubernetes",
              "Only Kubernetes, which restarts a pod for it or passes it to a container"));

  private static final List<Map.Entry<String, String>> FORMATS =
      List.of(
          entry("true", "`true`; otherwise the key is absent"),
          entry("word", "One of a few fixed words"),
          entry("name", "The name of an object"),
          entry("number", "A whole number"),
          entry("time", "A time in RFC 3339"),
          entry("hash", "A digest, which is only compared"),
          entry("list", "Items with commas between them"),
          entry("words", "Items with spaces between them"),
          entry("JSON", "A JSON document"),
          entry("URL", "A URL"),
          entry("text", "Any other text"));

  private static final String TEMPLATE =
      """
      <!-- Generated from the package crds.metadata: mvn -pl tests test -Dtest=LabelsPageTest -Ddocs.write -->
      # Labels and annotations

      This page lists every key of `mandala.network` by the object that carries it. A `*` stands for a part that varies. The last section explains the
      [writers, readers and formats](#terms).

      You may select objects by any label. Set only these annotations yourself, because the others hold Mandala's own state:

      %s
      Objects: %s.
      %s
      ## Finalizers

      The operator puts one finalizer on each custom resource, and removes it when it has cleaned up after the deletion.
      Its name is that of the CRD, followed by `/finalizer`. Mandala sets no labels or taints on nodes.

      ## Terms

      | Writer or reader | Who that is |
      |---|---|
      %s
      | Format | Value |
      |---|---|
      %s\
      """;

  @Test
  void thePageHasEveryKeyUnderEachOfItsObjects() throws IOException {
    var page =
        TEMPLATE.formatted(
            PEOPLE.stream().map(LabelsPageTest::keysOf).collect(joining()),
            OBJECTS.stream().map(object -> link(object.getValue())).collect(joining(", ")),
            OBJECTS.stream().map(LabelsPageTest::section).collect(joining()),
            rows(PARTIES),
            rows(FORMATS));

    if (System.getProperty("docs.write") != null) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("run this test with -Ddocs.write").hasContent(page);
  }

  @Test
  void theCatalogUsesOnlyTermsThatThePageExplains() {
    assertThat(CATALOG)
        .allSatisfy(
            key -> {
              assertThat(key.objects()).isNotEmpty().isSubsetOf(terms(OBJECTS));
              assertThat(key.writers()).isNotEmpty().isSubsetOf(terms(PARTIES));
              assertThat(key.readers()).isSubsetOf(terms(PARTIES));
              assertThat(key.use().format()).isIn(terms(FORMATS));
            });
  }

  private static String keysOf(String person) {
    return sorted()
        .filter(key -> key.writers().contains(person))
        .map(key -> "`" + key.key() + "`")
        .collect(joining(", ", "- A " + person + " may set ", ".\n"));
  }

  private static String section(Map.Entry<String, String> object) {
    return """

        ## %s

        | Key | Kind | Meaning | Format | Writers | Readers |
        |---|---|---|---|---|---|
        """
            .formatted(object.getValue())
        + sorted()
            .filter(key -> key.objects().contains(object.getKey()))
            .map(LabelsPageTest::row)
            .collect(joining());
  }

  private static String row(CatalogEntry key) {
    return "| `%s` | %s | %s | %s | %s | %s |\n"
        .formatted(
            key.key(),
            key.owner() == LabelKeys.class ? "label" : "annotation",
            key.meaning(),
            key.use().format(),
            String.join(", ", key.writers()),
            key.readers().isEmpty() ? "none" : String.join(", ", key.readers()));
  }

  private static Stream<CatalogEntry> sorted() {
    return CATALOG.stream().sorted(Comparator.comparing(CatalogEntry::key));
  }

  private static String link(String heading) {
    return "[%s](#%s)".formatted(heading, heading.toLowerCase(Locale.ROOT).replace(' ', '-'));
  }

  private static String rows(List<Map.Entry<String, String>> terms) {
    return terms.stream()
        .map(term -> "| %s | %s. |\n".formatted(term.getKey(), term.getValue()))
        .collect(joining());
  }

  private static List<String> terms(List<Map.Entry<String, String>> explained) {
    return explained.stream().map(Map.Entry::getKey).toList();
  }
}
