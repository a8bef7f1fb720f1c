package network.mandala.source.detect.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.Step;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;

class InstallationTest {
  private static final String PACKAGE =
      """
      [project]
      name = "tides"
      dependencies = ["httpx>=0.27"]
      [build-system]
      requires = ["hatchling"]
      """;

  private static Installation install(String... files) {
    return Installation.of(FilesOf.of(files));
  }

  private static List<String> commands(String... files) {
    return install(files).steps().stream().map(Step::command).toList();
  }

  private static String last(String... files) {
    return commands(files).getLast();
  }

  @Test
  void packagesOfTheProjectThatTheRequirementsLackAreNamed() {
    var project =
        PACKAGE.replace("\"httpx>=0.27\"", "'GitPython>=3', 'a_b[x]', 'c; os_name == \"nt\"'");

    assertThat(install("requirements.txt", "A.B==1", "pyproject.toml", project).notes())
        .singleElement()
        .asString()
        .contains("pyproject.toml: gitpython. ");
    assertThat(List.of("a-b\ngitpython", "-r base.txt", "-e ."))
        .allSatisfy(
            list ->
                assertThat(install("requirements.txt", list, "pyproject.toml", project).notes())
                    .isEmpty());
  }

  @Test
  void anEmptyListOfRequirementsInstallsNothing() {
    assertThat(commands("requirements.txt", "# nothing yet\n\n")).isEmpty();
    assertThat(commands("main.py", "")).isEmpty();
  }

  @Test
  void requirementsGoBeforeAllOthers() {
    assertThat(commands("requirements.txt", "flask", "uv.lock", "", "Pipfile", ""))
        .containsExactly("pip install -r requirements.txt");
    assertThat(commands("requirements/production.txt", "flask", "requirements/dev.txt", "x"))
        .containsExactly("pip install -r requirements/production.txt");
  }

  @Test
  void aPackageIsInstalledBesideItsRequirements() {
    assertThat(
            commands(
                "requirements.txt", "httpx", "pyproject.toml", PACKAGE, "src/tides/web.py", ""))
        .containsExactly("pip install -r requirements.txt", "pip install --no-deps -e .");
    assertThat(commands("requirements.txt", "-e .\nhttpx", "pyproject.toml", PACKAGE))
        .containsExactly("pip install -r requirements.txt");
  }

  @Test
  void aProgramThatCannotBeBuiltAsAPackageStillRunsFromItsFolder() {
    assertThat(last("requirements.txt", "httpx", "pyproject.toml", PACKAGE, "main.py", ""))
        .startsWith("pip install --no-deps -e . || echo ");
  }

  @Test
  void foldersAreInstalledApartFromPackagesWithChecksums() {
    assertThat(
            commands(
                "requirements.txt",
                "-e .\nhttpx==0.28.1 \\\n    --hash=sha256:00\n",
                "pyproject.toml",
                PACKAGE))
        .hasSize(2)
        .last()
        .isEqualTo("pip install --no-deps -e .");
  }

  @Test
  void programsOfTheFirstMcpLibraryDoNotGetTheSecond() {
    String program = "from mcp.server.fastmcp import FastMCP\n";

    assertThat(last("requirements.txt", "mcp[cli]>=1.2.0\n", "server.py", program))
        .isEqualTo("pip install -r requirements.txt 'mcp<2'");
    assertThat(last("requirements.txt", "mcp\n", "server.py", "from mcp.server import FastMCP\n"))
        .isEqualTo("pip install -r requirements.txt 'mcp<2'");
    assertThat(last("requirements.txt", "mcp==1.22.0\n", "server.py", program))
        .isEqualTo("pip install -r requirements.txt");
  }

  @Test
  void aLockThatDoesNotFitAnyMoreStillInstalls() {
    assertThat(last("uv.lock", "", "pyproject.toml", PACKAGE))
        .startsWith(
            "uv sync --active --python \"$VIRTUAL_ENV/bin/python\" --no-dev --locked || { echo ")
        .endsWith("uv sync --active --python \"$VIRTUAL_ENV/bin/python\" --no-dev; }");
    assertThat(last("Pipfile", "", "Pipfile.lock", "{}"))
        .startsWith("pipenv install --deploy || { echo ")
        .endsWith("pipenv install; }");
  }

  @Test
  void poetryInstallsTheProgramOnlyWhenItIsAPackage() {
    String project = "[tool.poetry]\nname = \"harbour-tides\"\n";

    assertThat(last("pyproject.toml", project, "main.py", ""))
        .isEqualTo("poetry install --no-interaction --only main --no-root");
    assertThat(last("pyproject.toml", project, "harbour_tides/__init__.py", ""))
        .isEqualTo("poetry install --no-interaction --only main");
  }

  @Test
  void otherPackageManagersHaveTheirOwnWay() {
    assertThat(last("pdm.lock", "", "pyproject.toml", PACKAGE)).isEqualTo("pdm install --prod");
    assertThat(last("Pipfile", "")).isEqualTo("pipenv install --skip-lock");
    assertThat(last("setup.py", "")).isEqualTo("pip install -e .");
    assertThat(last("pyproject.toml", PACKAGE)).isEqualTo("pip install -e .");
  }

  @Test
  void aProjectThatIsNoPackageGetsItsDependencies() {
    assertThat(
            last(
                "pyproject.toml",
                "[project]\nname = \"tides\"\ndependencies = [\"httpx>=0.27\", \"flask\"]\n"))
        .isEqualTo("pip install 'httpx>=0.27' flask");
  }

  @Test
  void aMisspelledListIsNamed() {
    for (String name : List.of("requirement.txt", "requirements.text", "Requirements.txt")) {
      assertThat(install(name, "flask").notes()).singleElement().asString().contains(name);
    }
    assertThat(install("requirements-dev.txt", "flask").notes()).isEmpty();
  }

  @Test
  void packagesOfCondaAreRefused() {
    assertThatThrownBy(() -> install("environment.yml", "dependencies: [numpy]"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("requirements.txt");
  }
}
