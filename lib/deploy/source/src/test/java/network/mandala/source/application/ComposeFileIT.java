package network.mandala.source.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.crds.testing.Programs;
import network.mandala.http.Json;
import network.mandala.source.FolderFiles;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our reader and {@code docker-compose config} make the same of a file. */
class ComposeFileIT {
  private static final Map<String, String> VARIABLES = Map.of("SET", "value", "EMPTY", "");
  private static final String FILE =
      """
    include: [more/other.yaml]
    x-shared: &shared {ANCHORED: "yes", REPLACED: old}
    services:
      short:
        build: ./more/../api
        command: sh -c 'echo "$$HOME" && run' --name="a \\"b\\"" c\\ d ""
        ports: [3000, "8080:80", "127.0.0.1:${PORT:-9000}:90/udp", 22:22]
        volumes: [data:/data, ./conf:/conf:ro, /cache, /etc/localtime:/etc/localtime]
        environment:
          - PLAIN=$SET and ${SET}s
          - DEFAULTS=${EMPTY:-a} ${EMPTY-b} ${UNSET-c} ${UNSET:-${SET:-d}}
          - ALTERNATIVES=${SET:+a} ${EMPTY:+b} ${EMPTY+c} ${UNSET+d}
          - SIGNS=a=b $$SET ${SET:?needed}
      long:
        build: {context: ., dockerfile: docker/web, target: last, args: [A=1]}
        entrypoint: [run, two words]
        ports: [{target: 80, published: "81", protocol: tcp}]
        volumes: [{type: bind, source: ./files, target: /files, read_only: true}]
        environment: {<<: *shared, REPLACED: new, NUMBER: 5, FLAG: true, WORD: no}
      child:
        extends: {file: more/other.yaml, service: included}
        command: own
        ports: [2]
        environment: {OWN: b}
    volumes: {data: {}}
    """;

  @TempDir private Path folder;

  @Test
  void readsTheSameAsDockerCompose() throws Exception {
    var program = Programs.findOptional("docker-compose");
    Assumptions.assumeTrue(program.isPresent(), "cluster/programs.sh compose gets it");
    Files.writeString(folder.resolve("compose.yaml"), FILE);
    Files.writeString(
        Files.createDirectory(folder.resolve("more")).resolve("other.yaml"),
        "services: {included: {build: ., command: base, ports: [1], environment: [BASE=a], volumes: ['./x:/x']}}");
    var command =
        new ProcessBuilder(program.get().toString(), "config", "--format=json")
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    command.environment().clear();
    command.environment().putAll(VARIABLES);
    var theirs =
        Json.PLAIN.readTree(
            new String(command.start().getInputStream().readAllBytes(), UTF_8)
                .replaceAll(Pattern.quote(folder.toRealPath().toString()) + "/?", "")
                .replace("$$", "$"));

    var ours =
        new ComposeFile(
                FolderFiles.in(folder),
                new Interpolation(name -> Optional.ofNullable(VARIABLES.get(name)), (_, _) -> ""))
            .services("compose.yaml");

    assertThat(values("", ours))
        .hasSizeGreaterThan(70)
        .containsExactlyInAnyOrderElementsOf(
            values("", theirs.path("services"))
                .filter(value -> !value.matches(".*/(mode|create_host_path)=.*"))
                .toList());
  }

  /** Compose leaves out what is empty or false. */
  private static Stream<String> values(String path, JsonNode node) {
    if (node.isArray()) {
      return IntStream.range(0, node.size())
          .boxed()
          .flatMap(index -> values(path + "/" + index, node.get(index)));
    }
    return node.isObject()
        ? node.propertyStream()
            .flatMap(field -> values(path + "/" + field.getKey(), field.getValue()))
        : Stream.of(path + "=" + node.asText("")).filter(value -> !value.matches(".*\\D=(false)?"));
  }
}
