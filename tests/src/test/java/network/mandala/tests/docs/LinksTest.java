package network.mandala.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinksTest {

  private static final String RELATIVE_LINK = "]\\((?!https?:)([^)]+)\\)";

  @Test
  void everyRelativeLinkLeadsToAFileAndItsHeading() {
    assertThat(Manual.pages().flatMap(page -> Manual.prose(page).find(RELATIVE_LINK)))
        .isNotEmpty()
        .filteredOn(link -> !exists(link.file(), link.text()))
        .isEmpty();
  }

  @Test
  void everyPageThatCodeOrChartNamesExists() {
    assertThat(
            Manual.files(".*\\.(java|yaml|tpl|txt|sh|py|go|sql)|mandala")
                .flatMap(file -> file.find("(?<![\\w/])(docs/[\\w/-]+\\.md(#[\\w-]+)?)")))
        .isNotEmpty()
        .filteredOn(path -> !exists(Manual.ROOT.resolve("README.md"), path.text()))
        .isEmpty();
  }

  @Test
  void theIndexListsEveryPage() {
    var index = Manual.read(Manual.ROOT.resolve("docs/README.md"));

    assertThat(Manual.files("docs/(?!README).*\\.md").map(Snippet::file))
        .isNotEmpty()
        .isSubsetOf(
            index
                .find(RELATIVE_LINK)
                .map(link -> index.file().resolveSibling(link.text()))
                .toList());
  }

  private static boolean exists(Path from, String link) {
    var parts = link.split("#", 2);
    var target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]);
    return Files.exists(target)
        && (parts.length == 1 || anchors(target).anyMatch(parts[1]::equals));
  }

  /** As GitHub derives them from headings. */
  private static Stream<String> anchors(Path page) {
    return Manual.prose(Manual.read(page))
        .find("(?m)^#+ (.+)$")
        .map(
            heading ->
                heading
                    .text()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\w -]", "")
                    .replace(' ', '-'));
  }
}
