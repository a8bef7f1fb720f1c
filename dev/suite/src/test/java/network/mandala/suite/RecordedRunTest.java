package network.mandala.suite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.suite.GroupResult.Verdict;
import network.mandala.terminal.file.Checkout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedRunTest {
  private static final List<TestGroup> GROUPS =
      Stream.of("core", "mesh")
          .map(name -> new TestGroup(name, "", 1, List.of(), null, null, null, null, null, null))
          .toList();
  private static final GroupResult PASS = new GroupResult("mesh", Verdict.PASSED, 90);
  private static final GroupResult FAILURE = new GroupResult("mesh", Verdict.FAILED, 9);

  @TempDir Path checkout;
  @TempDir Path cache;

  @BeforeEach
  void commitASource() throws Exception {
    git("init");
    Files.writeString(checkout.resolve("Main.java"), "first");
    commit();
  }

  @Test
  void passesOfSeveralRunsAddUp() throws Exception {
    start().append(List.of(PASS));
    assertThat(lacking()).containsExactly("core");

    start().append(List.of(new GroupResult("core", Verdict.PASSED, 600)));

    assertThat(lacking()).isEmpty();
    assertThat(start().loadStatus().text())
        .containsPattern("mesh +passed +90")
        .endsWith("2 of 2 groups pass at " + git("rev-parse", "--short=8", "HEAD"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Main.java", "New.java"})
  void aPassCountsOnlyForItsFiles(String file) throws Exception {
    start().append(List.of(PASS));

    Files.writeString(checkout.resolve(file), "second");
    assertThat(start().loadStatus().sentence())
        .startsWith("0 of 2")
        .endsWith("uncommitted changes");
    commit();
    assertThat(lacking()).containsExactly("core", "mesh");
    git("revert", "--no-edit", "HEAD");
    assertThat(lacking()).containsExactly("core");
  }

  @Test
  void aPassOutlastsTheCommitOfItsFilesAndAChangedGuide() throws Exception {
    Files.writeString(checkout.resolve("Main.java"), "second");
    start().append(List.of(PASS));

    Files.writeString(checkout.resolve("guide.md"), "Read this.");
    commit();

    assertThat(lacking()).containsExactly("core");
  }

  @Test
  void aScriptThatIsNoLongerExecutableDiscardsAPass() {
    var script = checkout.resolve("Main.java").toFile();
    assertThat(script.setExecutable(true)).isTrue();
    start().append(List.of(PASS));

    assertThat(script.setExecutable(false)).isTrue();

    assertThat(lacking()).contains("mesh");
  }

  @Test
  void aRunCountsForNothingOnceItHasSeenChangedFiles() throws Exception {
    var startedClean = start();
    Files.writeString(checkout.resolve("Main.java"), "second");
    var startedChanged = start();
    startedClean.append(List.of(PASS));
    assertThat(lacking()).contains("mesh");

    git("restore", ".");
    startedClean.append(List.of(PASS));
    startedChanged.append(List.of(PASS));

    assertThat(lacking()).contains("mesh");
  }

  @Test
  void aLaterFailureReplacesAPassAndIsRememberedAfterTheNextCommit() throws Exception {
    start().append(List.of(PASS));
    start().append(List.of(FAILURE));
    assertThat(lacking()).contains("mesh");

    Files.writeString(checkout.resolve("Main.java"), "second");
    commit();

    assertThat(start().loadLatest()).isEqualTo(Map.of("mesh", FAILURE));
  }

  @Test
  void aLineThatWasCutOffLosesNoOtherResult() throws IOException {
    start().append(List.of(new GroupResult("core", Verdict.PASSED, 600)));
    Files.write(ResultFile.in(cache).file(), new byte[] {'\n', 'a', ' ', -1}, APPEND);
    start().append(List.of(PASS));

    assertThat(lacking()).isEmpty();
  }

  @Test
  void aGroupThatCouldNotStartKeepsItsPass() {
    var refused = StepResult.notRun(List.of("mesh"), "it needs --cluster local");
    start().append(List.of(PASS));

    start().append(List.of(GroupResult.of("mesh", List.of(refused), Duration.ZERO, List.of())));

    assertThat(lacking()).containsExactly("core");
  }

  @Test
  void withoutGitNoPassCounts() throws IOException {
    Files.move(checkout.resolve(".git"), cache.resolve("git"));

    start().append(List.of(PASS));

    assertThat(start().loadStatus().sentence()).startsWith("0 of 2 groups pass at no commit");
  }

  private RecordedRun start() {
    return new RecordedRun(
        new Checkout(checkout, cache),
        new TestGroups(List.of(), List.of(), List.of(), List.of("*.md"), List.of(), GROUPS));
  }

  private Stream<String> lacking() {
    return start().loadStatus().withoutPass(GROUPS).stream().map(TestGroup::name);
  }

  private void commit() throws Exception {
    git("add", ".");
    git("commit", "--message=change");
  }

  private String git(String... arguments) throws Exception {
    var builder =
        new ProcessBuilder("git", "-c", "user.name=test", "-c", "user.email=test@example.com");
    builder.command().addAll(List.of(arguments));
    // A hook or a rebase sets variables that name the developer's repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    var process = builder.directory(checkout.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
