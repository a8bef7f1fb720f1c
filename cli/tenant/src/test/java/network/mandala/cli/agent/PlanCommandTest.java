package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.cli.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanCommandTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"json", "yaml"})
  void aPlanIsPrintedForPrograms(String format) throws IOException {
    Files.writeString(folder.resolve("index.js"), "require('http').createServer().listen(3000)");
    Files.writeString(folder.resolve(".nvmrc"), "22");

    var plan = Serialization.unmarshal(plan("-o " + format), JsonNode.class);

    assertThat(plan.at("/version/value").asText()).isEqualTo("22");
    assertThat(plan.at("/processes/0/command").asText()).contains("index.js");
  }

  @Test
  void eachServiceOfAManifestIsPlanned() throws IOException {
    var api = Files.createDirectory(folder.resolve("api"));
    Files.writeString(api.resolve("index.js"), "require('http').createServer().listen(3000)");
    Files.writeString(
        folder.resolve("agent-manifest.json"),
        """
        {"schema": "mandala-agent", "schemaVersion": "2.0", "services": {
          "api": {"agent": {"buildContext": "api"}}, "web": {"agent": {"image": "nginx:1"}}}}
        """);

    assertThat(plan("-o text"))
        .containsSubsequence("agent api", "index.js", "agent web", "nginx:1");
    var services = Serialization.unmarshal(plan("-o json"), JsonNode.class).path("services");
    assertThat(services.at("/api/processes/0/command").asText()).contains("index.js");
    assertThat(services.at("/web/image").asText()).isEqualTo("nginx:1");
  }

  private String plan(String options) {
    return CommandRun.of("", "agent plan " + options, folder.toString()).ok();
  }
}
