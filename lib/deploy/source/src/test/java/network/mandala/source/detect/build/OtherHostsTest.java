package network.mandala.source.detect.build;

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

  @ParameterizedTest
  @CsvSource({"mcp[cli]==1.8.0, true", "mcp==1.21.1, false", "mcp==1.8.0;pydantic==2.11.0, false"})
  void anOldPinBoundsAPackageWhoseNewVersionsBreakIt(String pins, boolean bounded) {
    var plan = plan("main.py", "", "requirements.txt", pins.replace(';', '\n'));

    assertThat(plan.steps().getFirst().command().endsWith(" 'pydantic<2.14'")).isEqualTo(bounded);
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

  @Test
  void theSdkThatGlobalJsonPinsIsReplacedInTheBuildsCopy() {
    var plan =
        plan(
            "Web.csproj",
            "<Project Sdk=\"Microsoft.NET.Sdk.Web\">",
            "global.json",
            "// Pinned.\n{\"sdk\": {\"version\": \"8.0.100\"}, \"msbuild-sdks\": {\"A\": \"1\"}}");

    assertThat(plan.steps().getFirst().command())
        .isEqualTo("printf '%s' '{\"msbuild-sdks\":{\"A\":\"1\"}}' > global.json");
    assertThat(plan.notes()).singleElement().asString().contains("global.json", "8.0.100");
  }

  @ParameterizedTest
  @CsvSource({"type: Web", "plan: free"})
  void aRenderServiceKeepsItsCommandHoweverItsTypeIsWritten(String line) {
    var plan =
        plan(
            "main.py",
            "",
            "render.yaml",
            "services:\n- " + line + "\n  startCommand: python own.py",
            "own.py",
            "");

    assertThat(plan.processes().getFirst().command()).isEqualTo("python own.py");
  }

  @Test
  void theListThatFlyStartsIsOneCommand() {
    var plan = plan("own.py", "", "fly.toml", "[experimental]\ncmd = ['python', 'own.py', 'a b']");

    assertThat(plan.processes().getFirst().command()).isEqualTo("python own.py 'a b'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    FROM a AS base;EXPOSE 7100;FROM c AS x;FROM base              | 7100
    FROM a;EXPOSE 9090;EXPOSE 7100;CMD serve --port 7100          | 7100
    FROM a;EXPOSE 22 53/udp 7100                                  | 7100
    FROM a;EXPOSE 9090;EXPOSE 8080                                | 8080
    FROM a;CMD wait -p 5432 && serve --port 7100                  | 7100
    FROM a;CMD ["node", "server.js"]                              | 7200
    """)
  void aDockerfilesPortComesFromItsLastStageOrItsProgram(String lines, int port) {
    var plan =
        plan(
            "Dockerfile",
            lines.replace(';', '\n'),
            "server.js",
            "http.createServer(a).listen(7200)");

    assertThat(plan.port()).map(Found::value).contains(port);
  }

  private static BuildPlan plan(String... files) {
    return BuildPlanner.plan(FilesOf.of(files), "", PlanRequest.NONE);
  }
}
