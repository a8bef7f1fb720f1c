package network.mandala.source.detect.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionChoiceTest {
  private static VersionChoice choose(String... files) {
    return VersionChoice.of(FilesOf.of(files), PlanRequest.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .python-version | 3.11.4                                       | 3.11
          .python-version | 3.12                                         | 3.12
          .python-version | cpython-3.12.1-linux-x86_64-gnu              | 3.12
          .python-version | 3.14t                                        | 3.14
          .python-version | 3.15                                         | 3.15
          .python-version | my-environment                               | 3.12
          .python-version | 3                                            | 3.12
          runtime.txt     | python-3.11.x                                | 3.11
          runtime.txt     | python-3.10.13                               | 3.10
          .tool-versions  | python 3.12.7 3.11.2                         | 3.12
          .tool-versions  | nodejs 22.1.0                                | 3.12
          mise.toml       | tools = { python = "3.12" }                  | 3.12
          mise.toml       | tools = { python = ["3.11", "3.12"] }        | 3.11
          mise.toml       | tools.python.version = "3.10"                | 3.10
          Pipfile         | requires = { python_version = "3.9" }        | 3.9
          Pipfile         | requires.python_full_version = "3.12.3"      | 3.12
          pyproject.toml  | project.requires-python = ">=3.9"            | 3.12
          pyproject.toml  | project.requires-python = ">=3.10,<3.13"     | 3.12
          pyproject.toml  | project.requires-python = "<3.12.4"          | 3.11
          pyproject.toml  | project.requires-python = ">=3.14"           | 3.14
          pyproject.toml  | project.requires-python = ">=3.15"           | 3.15
          pyproject.toml  | project.requires-python = "==3.11.*"         | 3.11
          pyproject.toml  | project.requires-python = "~=3.11"           | 3.12
          pyproject.toml  | project.requires-python = "~=3.11.2"         | 3.11
          pyproject.toml  | project.requires-python = ">=3.9, !=3.12.*"  | 3.14
          pyproject.toml  | tool.poetry.dependencies.python = "^3.11"    | 3.12
          pyproject.toml  | tool.poetry.dependencies.python = "~3.11"    | 3.11
          pyproject.toml  | tool.poetry.dependencies.python = "3.12.*"   | 3.12
          """)
  void eachFileThatNamesAVersionIsUnderstood(String path, String text, String version) {
    assertThat(choose(path, text).version().value()).isEqualTo(version);
  }

  @Test
  void poetryNamesSeveralRanges() {
    String range = "tool.poetry.dependencies.python = \">=3.10 <3.13 || ^3.9.7 <3.10\"";

    assertThat(choose("pyproject.toml", range).version().value()).isEqualTo("3.12");
  }

  @Test
  void aPersonsChoiceGoesBeforeTheFiles() {
    var request = PlanRequest.NONE.withVersion("3.12", "--runtime-version");

    assertThat(VersionChoice.of(FilesOf.of(".python-version", "3.10"), request).version())
        .hasToString("3.12 (--runtime-version)");
  }

  @Test
  void whatIsTooOldRunsWithTheOldestThereIsAndSaysSo() {
    var choice = choose("runtime.txt", "python-3.8.10");

    assertThat(choice.version().value()).isEqualTo("3.9");
    assertThat(choice.notes()).singleElement().asString().contains("3.8.10", "runtime.txt", "3.9");
  }

  @Test
  void python2IsRefused() {
    assertThatThrownBy(() -> choose("runtime.txt", "python-2.7.18"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("runtime.txt asks for Python 2.7.18");
  }

  @Test
  void tomlThatCannotBeReadIsRefusedWithItsLine() {
    assertThatThrownBy(() -> choose("pyproject.toml", "[project]\nname = \"a\"\nversion = \n"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining("pyproject.toml is not valid TOML in line 3");
  }
}
