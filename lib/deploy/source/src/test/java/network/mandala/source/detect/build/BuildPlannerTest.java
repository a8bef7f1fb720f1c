package network.mandala.source.detect.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Setting;
import network.mandala.source.SourceFiles;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;

/** What counts where several things say how a program runs. */
class BuildPlannerTest {
  private static final String START = "{\"scripts\": {\"start\": \"node server.js\"}}";

  @Test
  void aDockerfileWins() {
    var files = FilesOf.of("Dockerfile", "EXPOSE 3000\n", "package.json", START, "server.js", "");

    assertThat(plan(files).language()).isEqualTo(Language.DOCKER);
    assertThat(plan(files).port())
        .hasValueSatisfying(port -> assertThat(port.value()).isEqualTo(3000));
  }

  @Test
  void whoAsksForALanguageGetsItBesideADockerfile() {
    var files = FilesOf.of("Dockerfile", "", "package.json", START, "server.js", "");

    var plan = BuildPlanner.plan(files, "", PlanRequest.NONE.withLanguage(Language.NODE));

    assertThat(commands(plan)).containsExactly("node server.js");
  }

  @Test
  void aProcfileWinsOverTheStartScriptAndNamesItsWorkersToo() {
    var files =
        FilesOf.of(
            "Procfile",
            "worker: node jobs.js\nweb: node web.js --quiet\n",
            "package.json",
            START,
            "server.js",
            "",
            "web.js",
            "",
            "jobs.js",
            "");

    assertThat(plan(files).processes())
        .extracting(Process::name, Process::command, Process::listens)
        .containsExactly(
            tuple("web", "node web.js --quiet", true), tuple("worker", "node jobs.js", false));
  }

  @Test
  void whatAPersonSaysWinsOverAProcfile() {
    var files = FilesOf.of("Procfile", "web: node web.js\n", "package.json", START, "web.js", "");

    var plan = BuildPlanner.plan(files, "", PlanRequest.NONE.withCommand("node x.js", "--command"));

    assertThat(plan.processes())
        .containsExactly(new Process("web", "node x.js", true, "--command"));
  }

  @Test
  void aPackageJsonForStylesDoesNotMakeANodeProgram() {
    var files =
        FilesOf.of(
            "package.json", "{\"scripts\": {\"css\": \"tailwindcss\"}}",
            "requirements.txt", "flask\n",
            "app.py", "from flask import Flask\napp = Flask(__name__)\n");

    assertThat(plan(files).language()).isEqualTo(Language.PYTHON);
  }

  @Test
  void aStartScriptMakesANodeProgramBesideScriptsInPython() {
    var files =
        FilesOf.of(
            "package.json", START, "server.js", "", "requirements.txt", "rich\n", "main.py", "");

    assertThat(plan(files).language()).isEqualTo(Language.NODE);
  }

  @Test
  void aProgramThatNeedsWhatLiesBesideItsFolderRunsFromTheTop() {
    var files =
        FilesOf.of(
            "shared/pyproject.toml", "[project]\nname = \"shared\"\n",
            "api/requirements.txt", "-e ../shared\n",
            "api/main.py", "print('hi')\n");

    var plan = BuildPlanner.plan(files, "api", PlanRequest.NONE);

    assertThat(plan.steps()).allMatch(step -> step.command().startsWith("cd api && "));
    assertThat(commands(plan)).containsExactly("cd api && exec python main.py");
  }

  @Test
  void aProgramThatNeedsNothingBesideItsFolderIsAllThatThereIs() {
    var files = FilesOf.of("api/main.py", "print('hi')\n", "web/index.js", "");

    assertThat(commands(BuildPlanner.plan(files, "api", PlanRequest.NONE)))
        .containsExactly("python main.py");
  }

  @Test
  void nodeRunsTheMainOfAFolder() {
    var manifest = "{\"scripts\": {\"start\": \"node .\"}, \"main\": \"till.js\"}";

    assertThat(commands(plan(FilesOf.of("package.json", manifest, "till.js", ""))))
        .containsExactly("node .");
    assertThatThrownBy(() -> plan(FilesOf.of("package.json", manifest)))
        .isInstanceOf(PlanRefused.class);
  }

  @Test
  void severalProgramsAreNamed() {
    var files = FilesOf.of("api/requirements.txt", "", "web/package.json", "{}", "README.md", "");

    assertThatThrownBy(() -> plan(files))
        .isInstanceOfSatisfying(
            PlanRefused.class,
            refused -> assertThat(refused.message(Setting::option)).contains("api, web", "--dir"));
  }

  @Test
  void anEntryThatIsNotThereIsRefusedUnlessABuildMakesIt() {
    var request = PlanRequest.NONE.withEntry("dist/main.js", "--entry");
    var built = "{\"scripts\": {\"build\": \"tsc\"}}";

    assertThat(commands(BuildPlanner.plan(FilesOf.of("package.json", built), "", request)))
        .containsExactly("node dist/main.js");
    assertThatThrownBy(
            () -> BuildPlanner.plan(FilesOf.of("package.json", "{}", "a.js", ""), "", request))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContainingAll("dist/main.js", "{ENTRY}");
    var python = PlanRequest.NONE.withEntry("serve.py", "--entry");
    assertThatThrownBy(() -> BuildPlanner.plan(FilesOf.of("main.py", ""), "", python))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("serve.py");
  }

  @Test
  void aProgramThatInstallsNothingAsksForNoVersion() {
    assertThat(plan(FilesOf.of("index.js", "")).version()).isEmpty();
    assertThat(plan(FilesOf.of("index.js", "", ".nvmrc", "20\n")).version()).isPresent();
  }

  private static BuildPlan plan(SourceFiles files) {
    return BuildPlanner.plan(files, "", PlanRequest.NONE);
  }

  private static List<String> commands(BuildPlan plan) {
    return plan.processes().stream().map(Process::command).toList();
  }
}
