package network.mandala.registry.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IgnoreRulesTest {
  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource({
    "*.log,        a.log,          true",
    "*.log,        deep/in/a.log,  true",
    "*.log,        a.log.txt,      false",
    "a?c,          abc,            true",
    "a?c,          a/c,            false",
    "/top,         top,            true",
    "/top,         in/top,         false",
    "in/file,      in/file,        true",
    "in/file,      x/in/file,      false",
    "in/*.js,      in/a.js,        true",
    "in/*.js,      in/b/a.js,      false",
    "in/**/a.js,   in/a.js,        true",
    "in/**/a.js,   in/b/c/a.js,    true",
    "**/a.js,      a.js,           true",
    "in/**,        in/b/c,         true",
    "[abc].js,     b.js,           true",
    "[!abc].js,    b.js,           false",
    "[!abc].js,    d.js,           true",
    "[a-c].js,     b.js,           true",
    "\\#a,         '#a',           true",
    "a+b(c).js,    a+b(c).js,      true",
    "folder/,      folder,         false",
  })
  void matchesAFile(String pattern, String path, boolean leavesOut) {
    assertThat(IgnoreRules.of(List.of(pattern)).leavesOut(path, false)).isEqualTo(leavesOut);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "**", "**/", "*a"})
  void matchesARuleWithManyStars(String stars) {
    var rules = IgnoreRules.of(List.of(stars.repeat(60) + "x"));
    String path = "a/".repeat(40) + "a".repeat(200);

    assertThat(rules.leavesOut(path, false)).isFalse();
    assertThat(rules.leavesOut(stars.endsWith("/") ? path + "/x" : path + "x", false)).isTrue();
  }

  @Test
  void refusesRulesWhoseWorkAddsUpOverManyPaths() {
    var rules = IgnoreRules.of(List.of("*[" + "a".repeat(100_000) + "]x"));
    String path = "a".repeat(200);
    assertThat(rules.leavesOut(path, false)).isFalse();

    assertThatThrownBy(() -> IntStream.range(0, 1_000).forEach(_ -> rules.leavesOut(path, false)))
        .isInstanceOf(SourceInvalid.class)
        .hasMessageStartingWith(".mandalaignore has too many patterns");
  }

  @Test
  void readsAFileUpToTheLimitAndRefusesALargerOne(@TempDir Path folder) throws IOException {
    var file = folder.resolve(".mandalaignore");
    String rules = "#".repeat(128 * 1024 - 5) + "\nlast";
    Files.writeString(file, rules);
    assertThat(IgnoreRules.of(folder).leavesOut("last", false)).isTrue();

    Files.writeString(file, rules + "\n");
    assertThatThrownBy(() -> IgnoreRules.of(folder))
        .isInstanceOf(SourceInvalid.class)
        .hasMessageStartingWith(".mandalaignore is larger than 128 KiB");
  }

  @Test
  void takesASlashAtTheEndForFoldersOnly() {
    var rules = IgnoreRules.of(List.of("build/"));

    assertThat(rules.leavesOut("build", true)).isTrue();
    assertThat(rules.leavesOut("in/build", true)).isTrue();
    assertThat(rules.leavesOut("build", false)).isFalse();
  }

  @Test
  void letsTheLastMatchDecide() {
    var rules = IgnoreRules.of(List.of("*.js", "!keep.js", "# comment", "", "old/keep.js"));

    assertThat(rules.leavesOut("a.js", false)).isTrue();
    assertThat(rules.leavesOut("keep.js", false)).isFalse();
    assertThat(rules.leavesOut("old/keep.js", false)).isTrue();
    assertThat(rules.takesBack("keep.js")).isTrue();
    assertThat(rules.takesBack("other")).isFalse();
  }

  @Test
  void namesALineThatIsNoPattern() {
    assertThatThrownBy(() -> IgnoreRules.of(List.of("[z-a]")))
        .isInstanceOf(SourceInvalid.class)
        .hasMessageContaining("The line \"[z-a]\" of .mandalaignore is not a valid pattern");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkDoesNotHideTheFirstRule(Charset charset, @TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve(".mandalaignore"), "\ufeffprivate.txt\r\n", charset);

    assertThat(IgnoreRules.of(folder).leavesOut("private.txt", false)).isTrue();
  }
}
