package network.mandala.source.detect.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Optional;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Setting;
import network.mandala.source.PlanText;
import network.mandala.source.SourceFiles;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;

/** A folder that a builder of Cloud Native Buildpacks builds. */
class BuildpacksPlanTest {
  private static final PlanRequest REQUEST =
      new PlanRequest(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.of(new Found<>("heroku/builder:24", "--builder")));

  @Test
  void buildpacksGoBeforeAllRulesAndADockerfile() {
    var plan =
        BuildPlanner.plan(
            FilesOf.of("composer.json", "{}", "package.json", "{}", "Dockerfile", ""), "", REQUEST);

    assertThat(plan.language()).isEqualTo(Language.BUILDPACKS);
    assertThat(plan.steps()).isEmpty();
    assertThat(PlanText.of(plan)).isEqualTo("Buildpacks, heroku/builder:24");
  }

  @Test
  void aProcfileNamesWorkersBeforeTheBuild() {
    var files = FilesOf.of("Procfile", "web: php server.php\nqueue: php queue.php\n");

    assertThat(BuildPlanner.plan(files, "", REQUEST).processes())
        .extracting(Process::name, Process::listens)
        .containsExactly(tuple("web", true), tuple("queue", false));
  }

  @Test
  void whatOnlyOurOwnBuildKnowsIsRefusedByName() {
    SourceFiles files = FilesOf.of("index.php", "");

    assertRefused(files, REQUEST.withLanguage(Language.NODE), "--runtime");
    assertRefused(files, REQUEST.withVersion("22", "--runtime-version"), "--runtime-version");
    assertRefused(files, REQUEST.withEntry("index.php", "--entry"), "--entry");
    assertRefused(files, REQUEST.withBuildCommand("make", "--build"), "--build");
  }

  private static void assertRefused(SourceFiles files, PlanRequest request, String option) {
    assertThatThrownBy(() -> BuildPlanner.plan(files, "", request))
        .isInstanceOfSatisfying(
            PlanRefused.class,
            refused ->
                assertThat(refused.message(Setting::option))
                    .isEqualTo(
                        "With --builder the buildpacks decide how the program is built: leave out "
                            + option
                            + "."));
  }
}
