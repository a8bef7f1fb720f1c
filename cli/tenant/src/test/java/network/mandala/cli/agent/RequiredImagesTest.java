package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.http.Json;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.service.folder.SourceFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequiredImagesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"hello-node", "guestbook", "assistant"})
  void theNodeExamplesNeedOnlyTheImageThatUpMakes(String example) throws IOException {
    var source = SourceFolder.of(Path.of("../../examples", example));
    var plan = source.plan(ProgramChoice.NONE);

    assertThat(RequiredImages.mayCompile(plan, source)).isFalse();
    assertThat(RequiredImages.of(plan, "")).containsExactly("node:22");
    assertThat(Files.readString(Path.of("../../cluster/facts.sh"))).contains("=language-node-22;");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      false | 1.0.0 | {}                      | {}
      false | 1.0.0 | {}                      | {"resolved": "https://example.test/a.tgz"}
      true  | 1.0.0 | {}                      | {"hasInstallScript": true}
      true  | 1.0.0 | {}                      | {"resolved": "git+ssh://example.test/a.git"}
      true  | 2.0.0 | {}                      | {}
      true  | 1.0.0 | {"postinstall": "make"} | {}
      true  | 1.0.0 | {"build": "make"}       | {}
      true  | 1.0.0 | {}                      | broken
      """)
  void compilersAreNeededUnlessACurrentLockFileRulesThemOut(
      boolean expected, String version, String scripts, String locked) throws IOException {
    Files.writeString(folder.resolve("index.js"), "require('a')");
    Files.writeString(
        folder.resolve("package.json"),
        """
        {"dependencies": {"a": "%s"}, "scripts": %s}
        """
            .formatted(version, scripts));
    Files.writeString(
        folder.resolve("package-lock.json"),
        """
        {"packages": {"": {"dependencies": {"a": "1.0.0"}}, "node_modules/a": %s}}
        """
            .formatted(locked));
    var source = SourceFolder.of(folder);

    assertThat(RequiredImages.mayCompile(source.plan(ProgramChoice.NONE), source))
        .isEqualTo(expected);
  }

  @Test
  void aDockerfileNeedsItsBuilderAndLocalBases() throws IOException {
    Files.writeString(
        folder.resolve("Dockerfile"), "FROM alpine\r\nfrom mandala/jre:1\r\nUSER 1\r\nCMD java");
    var source = SourceFolder.of(folder);

    assertThat(
            RequiredImages.of(
                source.plan(ProgramChoice.NONE), source.text("Dockerfile").orElseThrow()))
        .containsExactly("buildah:1", "jre:1");
  }

  @Test
  void databasesAndFrontendsNeedTheirServers() {
    assertThat(
            RequiredImages.of(
                Json.PLAIN.valueToTree(
                    Map.of(
                        "databases",
                        Map.of("redis", Map.of(), "mysql", Map.of()),
                        "frontend",
                        Map.of("directory", "web")))))
        .containsExactly("nginx:1", "redis:8");
  }
}
