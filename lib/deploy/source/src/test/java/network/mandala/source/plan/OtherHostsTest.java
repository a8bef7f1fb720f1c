package network.mandala.source.plan;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Site;
import network.mandala.plan.Step;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that were written for another host, or years ago. */
class OtherHostsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    aiohttp==3.8.4                           | 3.11
    gunicorn==20.1.0                         | 3.11
    NumPy == 1.19.5                          | 3.9
    psycopg2_binary==2.9.3                   | 3.10
    numpy==1.26.0                            | 3.12
    numpy>=1.19                              | 3.12
    numpy==1.19.5 ; python_version < "3.9"   | 3.12
    """)
  void oldPinsGetAPythonOfTheirTime(String pin, String version) {
    assertThat(plan("main.py", "", "requirements.txt", pin).version())
        .map(Found::value)
        .contains(version);
  }

  @Test
  void oldPinsFindPkgResources() {
    assertThat(
            plan("main.py", "", "requirements.txt", "gunicorn==20.1.0").steps().getLast().command())
        .contains("pip install setuptools==");
  }

  @Test
  void aLockFileOfNpm6GetsTheOldestNode() {
    assertThat(
            plan(
                    "index.js",
                    "",
                    "package.json",
                    "{\"dependencies\": {\"a\": \"1\"}}",
                    "package-lock.json",
                    "{\"lockfileVersion\": 1, \"dependencies\": {}}")
                .version())
        .map(Found::value)
        .contains("18");
  }

  @Test
  void djangoCollectsStaticFilesUnderAProcfile() {
    assertThat(
            plan(
                    "Procfile",
                    "web: gunicorn a.wsgi",
                    "manage.py",
                    "import django",
                    "a/settings.py",
                    "STATIC_ROOT = 's'")
                .steps())
        .anyMatch(step -> step.command().contains("collectstatic"));
  }

  @Test
  void aStartScriptFindsUv() {
    var plan = plan("Procfile", "web: ./serve.sh", "serve.sh", "exec uv run app.py", "app.py", "");
    assertThat(plan.steps()).extracting(Step::command).contains("pip install uv");
    assertThat(plan.environment()).containsEntry("UV_NO_SYNC", "1");
  }

  @Test
  void chainlitListensForOthers() {
    assertThat(
            plan("Procfile", "web: chainlit run app.py", "app.py", "")
                .processes()
                .getFirst()
                .command())
        .endsWith("--host 0.0.0.0 --port $PORT");
  }

  @Test
  void aFolderThatCaddyShowsIsASite() {
    assertThat(
            plan(
                    "package.json",
                    "{}",
                    "nixpacks.toml",
                    "start.cmd = 'caddy file-server --root dist'")
                .site())
        .map(Site::directory)
        .contains("dist");
  }

  @Test
  void aGoProgramIsNamedWithoutItsMajorVersion() {
    assertThat(
            plan(
                    "Procfile",
                    "web: tool.example",
                    "go.mod",
                    "module tool.example/v3",
                    "main.go",
                    "package main\nfunc main() {}")
                .steps()
                .getLast()
                .command())
        .endsWith("-o /deps/bin/ .");
  }

  @Test
  void phpGoesToABuilderOnlyWithPackages() {
    assertThat(plan("public/index.php", "").processes().getFirst().command())
        .endsWith("-t ./public/");
    assertThat(
            plan("public/index.php", "", "composer.json", "{\"require\": {\"a/b\": \"1\"}}")
                .packageManager())
        .map(Found::value)
        .contains("heroku/builder:24");
  }

  @Test
  void aSolutionRunsItsOneProgram() {
    assertThat(
            plan(
                    "A.sln",
                    "",
                    "src/Web/Web.csproj",
                    "<Project Sdk=\"Microsoft.NET.Sdk.Web\">",
                    "tests/T.csproj",
                    "<OutputType>Exe")
                .processes()
                .getFirst()
                .command())
        .endsWith("dotnet Web.dll");
  }

  private static BuildPlan plan(String... files) {
    return BuildPlanner.plan(FilesOf.of(files), "", PlanRequest.NONE);
  }
}
