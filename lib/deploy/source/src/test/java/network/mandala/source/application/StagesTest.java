package network.mandala.source.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds each stage of the planner to what it may see and do. */
class StagesTest {
  private static final Path SOURCES = Path.of("src/main/java/network/mandala/source");

  @ParameterizedTest
  @CsvSource({
    "detect,   override|upgrade|check|application",
    "override, upgrade|check|application",
    "upgrade,  check|application",
    "check,    upgrade|application"
  })
  void aStageUsesNoLaterOne(String stage, String later) throws IOException {
    assertThat(classesWith(stage, "mandala\\.source\\.(" + later + ")\\.")).isEmpty();
  }

  @Test
  void detectSeesNeitherOptionsNorThePlanFile() throws IOException {
    assertThat(classesWith("detect", "ApplicationChoice|\\.planfile\\.")).isEmpty();
  }

  @Test
  void onlyUpgradeSeesWhatIsDeployed() throws IOException {
    assertThat(classesWith("", "mandala\\.plan\\.Deployed"))
        .filteredOn(name -> !name.startsWith("upgrade/"))
        .containsExactly("application/ApplicationPlanner", "application/Stages");
  }

  @Test
  void onlyTheReadersOfFilesGetMoreThanASource() throws IOException {
    assertThat(classesWith("detect", "\\bReaderInput\\b"))
        .filteredOn(name -> !name.matches("detect/(compose|description)/\\w+"))
        .containsExactly("detect/ReaderInput", "detect/package-info");
  }

  /** This list only shrinks. */
  @Test
  void fewRulesAskWhichServiceIsPinned() throws IOException {
    assertThat(classesWith("", "\\.pinned\\(\\)"))
        .containsExactly(
            "detect/compose/ComposeChoice",
            "detect/compose/ComposeExposure",
            "detect/compose/ComposeProject",
            "detect/compose/ComposeProxies",
            "detect/compose/ComposeReader",
            "detect/compose/PassedOverFile",
            "detect/description/Description",
            "override/Overrides");
  }

  /** Facts and plans are immutable, so a check could change one only by returning another. */
  @Test
  void checkReturnsOnlyNotices() throws IOException {
    var otherResult = "public (?!(static )?(List|Optional|Stream)<Notice> )";

    assertThat(classesWith("check", otherResult + "(static )?[\\w<>]+ \\w+\\(")).isEmpty();
  }

  private static List<String> classesWith(String folder, String pattern) throws IOException {
    var isFound = Pattern.compile(pattern).asPredicate();
    var names = new ArrayList<String>();
    try (var files = Files.walk(SOURCES.resolve(folder))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        if (isFound.test(Files.readString(file))) {
          names.add(SOURCES.relativize(file).toString().replace(".java", ""));
        }
      }
    }
    return names.stream().sorted().toList();
  }
}
