package network.mandala.source.detect.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PythonRulesTest {
  private static final String FLASK = "from flask import Flask\napp = Flask(__name__)\n";

  private static BuildPlan plan(PlanRequest request, String... files) {
    return new PythonRules().plan(FilesOf.of(files), request);
  }

  private static BuildPlan plan(String... files) {
    return plan(PlanRequest.NONE, files);
  }

  private static PlanRequest command(String command) {
    return PlanRequest.NONE.withCommand(command, "Procfile");
  }

  private static List<String> steps(BuildPlan plan) {
    return plan.steps().stream().map(Step::command).toList();
  }

  @Test
  void aProgramOfTheStandardLibraryRunsWithoutAnyInstallation() {
    var plan = plan("main.py", "import http.server\n");

    assertThat(plan.steps()).isEmpty();
    assertThat(plan.packageManager()).isEmpty();
    assertThat(plan.processes()).extracting(Process::command).containsExactly("python main.py");
  }

  @Test
  void aWebServerIsInstalledWhenTheProjectListsNone() {
    assertThat(steps(plan("requirements.txt", "flask\n", "app.py", FLASK)))
        .containsExactly(
            "pip install -r requirements.txt",
            "python -c 'import gunicorn' 2>/dev/null || pip install gunicorn==23.0.0");
    assertThat(steps(plan("requirements.txt", "flask\ngunicorn>=22\n", "app.py", FLASK)))
        .hasSize(1);
  }

  @Test
  void aNamedFileIsServedAsItWouldBeWhenItWereFound() {
    var request = PlanRequest.NONE.withEntry("./shop.py", "--entry");

    assertThat(plan(request, "main.py", "", "shop.py", FLASK).processes().getFirst().command())
        .isEqualTo("gunicorn --bind 0.0.0.0:$PORT --threads 8 shop:app");
    assertThat(
            plan(request, "main.py", FLASK, "shop.py", "print(1)").processes().getFirst().command())
        .isEqualTo("python shop.py");
  }

  @Test
  void aNamedFileThatIsNotThereIsRefusedWithThoseThatAre() {
    var request = PlanRequest.NONE.withEntry("shop.py", "--entry");

    assertThatThrownBy(() -> plan(request, "main.py", ""))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContainingAll("shop.py", "--entry", "main.py");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          uvicorn tides.web:app --port $PORT    | uvicorn tides.web:app --port $PORT
          uv run main.py                        | python main.py
          uv run --no-dev --frozen fastapi run  | fastapi run
          poetry run python -m tides            | python -m tides
          pipenv run gunicorn app:app           | gunicorn app:app
          uv run -m tides && uv run tides serve | python -m tides && tides serve
          """)
  void packageManagersOfTheBuildAreLeftOutOfACommand(String given, String run) {
    assertThat(plan(command(given), "main.py", "").processes())
        .containsExactly(new Process("web", run, true, "Procfile"));
  }

  @Test
  void aCommandGetsTheServerThatItNames() {
    assertThat(
            steps(plan(command("gunicorn app:app"), "requirements.txt", "flask", "app.py", FLASK)))
        .last()
        .asString()
        .contains("gunicorn==");
  }

  @Test
  void aCommandOfAQueueDoesNotListen() {
    assertThat(plan(command("celery -A tasks worker"), "tasks.py", "").processes())
        .singleElement()
        .matches(process -> !process.listens());
  }

  @Test
  void aBuildCommandTakesThePlaceOfTheUsualOne() {
    String[] files = {
      "manage.py",
      "import django\n",
      "club/settings.py",
      "STATIC_ROOT = 'static'\n",
      "club/wsgi.py",
      ""
    };

    assertThat(steps(plan(files))).anyMatch(step -> step.contains("collectstatic"));
    assertThat(
            steps(plan(PlanRequest.NONE.withBuildCommand("uv run make.py", "render.yaml"), files)))
        .last()
        .isEqualTo("python make.py");
    assertThat(steps(plan(PlanRequest.NONE.withBuildCommand(" ", "--build"), files)))
        .noneMatch(step -> step.contains("collectstatic"));
  }

  @Test
  void tasksOfAQueueCanRunBesideAWebApplication() {
    assertThat(
            plan("app.py", FLASK, "tasks.py", "from celery import Celery\nq = Celery('t')\n")
                .processes())
        .extracting(Process::name)
        .containsExactly("web", "worker");
  }

  @Test
  void aProgramThatOnlyListensOnLocalhostSaysSo() {
    assertThat(
            plan(
                    "main.py",
                    "from http.server import HTTPServer\nHTTPServer(('localhost', 8000), H).serve_forever()\n")
                .notes())
        .singleElement()
        .asString()
        .contains("main.py listens on localhost", "0.0.0.0");
  }

  @Test
  void anAgentThatEndsIsToldAbout() {
    assertThat(plan("main.py", "from crewai import Crew\nCrew().kickoff()\n").notes())
        .singleElement()
        .asString()
        .contains("schedule");
  }

  @Test
  void severalProgramsAreNamed() {
    assertThatThrownBy(() -> plan("shop.py", FLASK, "club.py", FLASK))
        .isInstanceOf(PlanRefused.class)
        .hasMessage(
            "Several files could start the program: club.py, shop.py. Name one with {ENTRY}.");
  }

  @Test
  void aFolderWithoutAStartIsRefusedWithWhatIsThere() {
    assertThatThrownBy(() -> plan("tides.py", "", "boats.py", ""))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContainingAll("boats.py, tides.py", "{ENTRY}", "{COMMAND}");
    assertThatThrownBy(() -> plan("requirements.txt", "numpy", "tides.ipynb", "{}"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("notebook");
  }

  @Test
  void examplesAndTestsAreNoPrograms() {
    assertThat(
            plan(
                    "tides.py",
                    "print(1)",
                    "examples/web.py",
                    FLASK,
                    "tests/app.py",
                    FLASK,
                    "test_web.py",
                    FLASK)
                .processes())
        .extracting(Process::command)
        .containsExactly("python tides.py");
  }
}
