package network.mandala.admin.migrate;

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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsCommandTest {
  static final Path SAMPLES = Path.of("src/test/resources/migrate");

  /** Part of every secret in the samples. */
  private static final String SECRET = "5ec7e7";

  private static final String NPUB =
      "npub1lycg5qvjtrp3qjf5f7zl382j9x6nrjz9sdhenvyxq8c3808qxmus6gq266";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mandala-node.env | /domain                      | "projects.example.com"
          mandala-node.env | /bridge/url                  | "https://node.example.com"
          mandala-node.env | /bridge/ingress              | {"host":"node.example.com","tls":true}
          mandala-node.env | /bridge/public/gpuType       | "4090"
          mandala-node.env | /prices                      | {"cpu":18000000,"disk":6000,"gpu":{"nvidia.com/gpu":72000000},"memory":6000000,"network":200000}
          mandala-node.env | /billing/alerts/mail         | {"from":"node@example.com","host":"smtp.sendgrid.net","passwordSecret":"mandala-mail","user":"apikey"}
          mandala-node.env | /logLevel                    | "debug"
          fed-ai.env       | /gateway/node/id             | "007"
          fed-ai.env       | /gateway/node/digits         | "ed25519"
          fed-ai.env       | /gateway/router/heartbeat    | "8s"
          fed-ai.env       | /gateway/runner              | {"kind":"llama_cpp","model":"no","timeout":"30s","url":"http://llama.models:8080"}
          fed-ai.env       | /gateway/relays/trust        | "wss://a.example.com=2.5,wss://b.example.com=-1"
          fed-ai.env       | /gateway/payment             | {"required":true,"verifyUrl":"https://verifier.invalid"}
          """)
  void converts(String sample, String pointer, String json) {
    assertThat(values(migrate(SAMPLES.resolve(sample))).at(pointer)).hasToString(json);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mandala-node.env", "fed-ai.env"})
  void printsNoSecretInAnyFormat(String sample) {
    for (var format : new String[] {"text", "json", "yaml"}) {
      var run =
          CommandRun.of("", "migrate settings -o " + format, SAMPLES.resolve(sample).toString());

      assertThat(run.ok() + run.err()).contains("create secret generic").doesNotContain(SECRET);
    }
  }

  @Test
  void namesWhatHasNoCounterpart() {
    assertThat(migrate(SAMPLES.resolve("mandala-node.env")).ok().split("# No counterpart:", -1)[1])
        .contains("TESTNET_PRIVATE_KEY: One key", "K3S_TOKEN: ", "INIT_K3S: ", "MYSQL_USER: ")
        .contains("DOCKER_REGISTRY: ", "BACKUP_TOKEN: Not converted")
        .doesNotContain("MAINNET_PRIVATE_KEY", "LOG_LEVEL");
  }

  @Test
  void leavesOutUrlsAndNamesThatMayHoldSecrets() throws IOException {
    var run =
        migrate(
            """
            PROMETHEUS_URL=https://admin:5ec7e7@prometheus.example.com
            NODE_ENDPOINT=https://infer.example.com/?token=5ec7e7
            NODE_RELAY_BOOTSTRAP=wss://a.example.com,b.example.com/?key=5ec7e7
            NODE_RELAY_TRUST=b.example.com/?key=5ec7e7=2
            MC4CAQAw5ec7e7==
            """);

    assertThat(run.ok())
        .doesNotContain(SECRET)
        .contains("PROMETHEUS_URL is left out", "Set gateway.node.endpoint");
  }

  @Test
  void aNodeWithoutARouterGetsNoRouterEndpoint() throws IOException {
    var values = values(migrate("NODE_ID='north'\nROUTER_ENDPOINT='none'"));

    assertThat(values.at("/gateway/node/id").asText()).isEqualTo("north");
    assertThat(values.at("/gateway/router/endpoint").isMissingNode()).isTrue();
  }

  @Test
  void allowsASecondGenerationRouterByItsNpub() throws IOException {
    var hex = "f9308a019258c31049344f85f89d5229b531c845836f99b08601f113bce036f9";

    var run = migrate("NODE_KEY_ID=%s\nROUTER_PUBLIC_KEY_PEM=%s".formatted(NPUB, hex));

    assertThat(values(run).at("/gateway/router")).hasToString("{\"allow\":\"" + NPUB + "\"}");
  }

  @Test
  void warnsOfAddressesThatAPodCannotReach() throws IOException {
    assertThat(migrate("NODE_RUNNER=vllm").ok())
        .contains("NODE_RUNNER_URL names the machine itself");
  }

  @Test
  void readsAFileAsWindowsSavesIt() throws IOException {
    var sample = SAMPLES.resolve("fed-ai.env");

    var run = migrate("\uFEFF" + Files.readString(sample).replace("\n", "\r\n"));

    assertThat(run.ok()).isEqualTo(migrate(sample).ok());
  }

  @Test
  void namesAllWrongVariablesAndPrintsNoValues() throws IOException {
    var run = migrate("MAINNET_PRIVATE_KEY=5ec7e7\nMANDALA_NODE_PORT=http\nLOG_LEVEL=loud");

    assertThat(run.failed())
        .contains(
            "MAINNET_PRIVATE_KEY: must be a secp256k1", "MANDALA_NODE_PORT: must be an integer")
        .contains("LOG_LEVEL: must be trace, debug")
        .doesNotContain(SECRET);
    assertThat(run.out()).isEmpty();
  }

  @Test
  void refusesFilesOfOtherProgramsAndLargeOnes() throws IOException {
    assertThat(migrate("LOG_LEVEL=info\nPORT=3000").failed()).contains("sets no variable of");
    assertThat(migrate("#".repeat((1 << 20) + 1)).failed()).contains("larger than 1 MiB");
  }

  private CommandRun migrate(String text) throws IOException {
    return migrate(Files.writeString(folder.resolve(".env"), text));
  }

  static CommandRun migrate(Path file) {
    return CommandRun.of("", "migrate settings", file.toString());
  }

  private static JsonNode values(CommandRun run) {
    return Serialization.unmarshal(run.ok(), JsonNode.class);
  }
}
