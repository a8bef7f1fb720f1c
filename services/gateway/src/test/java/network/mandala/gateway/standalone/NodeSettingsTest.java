package network.mandala.gateway.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.gateway.testing.Calls;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.identity.fedai.SchnorrPublicKey;
import network.mandala.inference.client.RunnerKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {
  private static final String ROUTER = Calls.ROUTER.publicKey().text();

  @Test
  void aKeyAloneGivesTheMockRunnerAndFedAisDefaults() {
    var settings = read("", "");

    assertThat(settings.gateway().runner().kind()).isEqualTo(RunnerKind.MOCK);
    assertThat(settings.http().port()).isEqualTo(8081);
    assertThat(settings.gateway().heartbeat().router()).hasToString("http://localhost:8080");
    assertThat(settings.gateway().relays().discover()).isTrue();
    assertThat(settings.gateway().relays().publish()).isFalse();
    assertThat(settings.warnings()).anyMatch(warning -> warning.startsWith("Nobody may call"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      NODE_ID=n7 | node.id | n7
      NODE_KEY_ID=k7 | node.keyId | k7
      NODE_PORT=8091 | node.endpoint | http://localhost:8091
      NODE_PORT=8091 NODE_ENDPOINT=https://a.example | node.endpoint | https://a.example
      ROUTER_ENDPOINT=https://r.example | router.endpoint | https://r.example
      NODE_HEARTBEAT_MS=1500 | router.heartbeat | 1500ms
      NODE_RUNNER=http NODE_RUNNER_URL=http://a NODE_VLLM_URL=http://v | runner.url | http://a
      NODE_RUNNER=vllm NODE_RUNNER_URL=http://a NODE_VLLM_URL=http://v | runner.url | http://v
      NODE_RUNNER=llama_cpp NODE_LLAMA_CPP_URL=http://l NODE_VLLM_URL=http://v | runner.url | http://l
      NODE_RATE_LIMIT_MAX=7 | limit.rate | 7
          NODE_MODEL_ID=m | runner.model | m
      NODE_RUNNER_TIMEOUT_MS=250 | runner.timeout | 250ms
      NODE_CAPACITY_MAX=9 | limit.atOnce | 9
      NODE_CAPACITY_LOAD=2 | limit.load | 2
      NODE_MAX_PROMPT_BYTES=10 | limit.promptBytes | 10
      NODE_MAX_TOKENS=11 | limit.tokens | 11
      NODE_MAX_REQUEST_BYTES=2000 | http.mostBodyBytes | 2000
      NODE_REQUIRE_PAYMENT=true NODE_LN_VERIFY_URL=http://ln/verify | payment.required | true
      NODE_RELAY_AGGREGATORS=none | relays.aggregators | none
      NODE_RELAY_MAX_RESULTS=2 | relays.maxResults | 2
      NODE_SANDBOX_MODE=restricted NODE_SANDBOX_ALLOWED_RUNNERS=mock NODE_SANDBOX_ALLOWED_ENDPOINTS=http://a | sandbox.mode | restricted
      """)
  void aVariableSetsItsKey(String variables, String key, String value) {
    assertThat(read(variables, "").gateway().written().get(key)).hasToString(value);
  }

  @Test
  void aVariableWinsOverTheFileAndTheFileOverADefault() {
    var gateway =
        read(
                "NODE_ID=variable",
                "{node: {id: file}, limit: {atOnce: 9}, relays: {discover: false}}")
            .gateway();

    assertThat(gateway.nodeId()).isEqualTo("variable");
    assertThat(gateway.limits().concurrency()).isEqualTo(9);
    assertThat(gateway.relays().discover()).isFalse();
  }

  @Test
  void eitherRouterVariableAllowsASecondGenerationKey() {
    assertThat(read("ROUTER_KEY_ID=" + ROUTER, "").access().allowed()).containsExactly(ROUTER);
    assertThat(
            read("ROUTER_PUBLIC_KEY_PEM=" + SchnorrPublicKey.parse(ROUTER).hex(), "")
                .access()
                .allowed())
        .containsExactly(ROUTER);
  }

  @Test
  void hexDigitsAreOfTheFirstGenerationUnlessTheKeyIdIsAnNpub() {
    var key = "NODE_PRIVATE_KEY_PEM=%064x".formatted(4);

    assertThat(read(key, "").key().profile()).isEqualTo(KeyProfile.ED25519);
    assertThat(read(key + " NODE_KEY_ID=" + ROUTER, "").key().profile())
        .isEqualTo(KeyProfile.SCHNORR);
  }

  @Test
  void allProblemsAreNamedAtOnceWithoutTheirValues() {
    var variables =
        "NODE_PORT=hunter2 NODE_PRIVATE_KEY_PEM=hunter2 NODE_REQUIRE_PAYMENT=true NODE_SANDBOX_MODE=restricted NODE_PRICE_INPUT_SATS=hunter2";

    assertThatThrownBy(() -> read(variables, "typo: 1"))
        .hasMessageNotContaining("hunter2")
        .satisfies(
            problems ->
                assertThat(problems.getMessage().lines().map(line -> line.split(":", 2)[0]))
                    .containsExactlyInAnyOrder(
                        "NODE_PORT",
                        "NODE_PRIVATE_KEY_PEM",
                        "NODE_REQUIRE_PAYMENT",
                        "NODE_SANDBOX_ALLOWED_RUNNERS",
                        "NODE_PRICE_INPUT_SATS",
                        "typo"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      NODE_PRIVATE_KEY_PEM= | | makes one
      NODE_KEY_ID=npub1other | | NODE_KEY_ID: must name the key
      ROUTER_KEY_ID=router-key-1 | | ROUTER_KEY_ID: must be the npub
      NODE_REQUIRE_PAYMENT=true | | NODE_REQUIRE_PAYMENT: needs NODE_LN_VERIFY_URL
      NODE_LN_VERIFY_URL=^ | | NODE_LN_VERIFY_URL: must be an http
      NODE_ROUTER_BLOCK=somebody | | NODE_ROUTER_BLOCK: must be comma-separated npubs
      NODE_SANDBOX_MODE=restricted NODE_SANDBOX_ALLOWED_RUNNERS=vllm | | sandbox-runner-not-allowed
      NODE_SANDBOX_MODE=restricted NODE_SANDBOX_ALLOWED_RUNNERS=http NODE_RUNNER=http NODE_SANDBOX_ALLOWED_ENDPOINTS=http://localhost:808 | | sandbox-endpoint-not-allowed
      NODE_ID=a | runner: {kind: cluster} | needs the ledger
      NODE_ID=a | router: {projects: {a: b}} | router.projects: needs the ledger
      NODE_MODEL_PATH=a.gguf | | NODE_MODEL_PATH: needs NODE_RUNNER=llama_cpp
      NODE_MODEL_PATH=a.gguf NODE_RUNNER=llama_cpp NODE_LLAMA_CPP_URL=http://l | | names an external one
      NODE_MODEL_PATH=a.gguf NODE_RUNNER=llama_cpp NODE_CAPACITY_MAX=257 | | NODE_CAPACITY_MAX: must be at most 256
      NODE_MODEL_PATH=a.gguf NODE_RUNNER=llama_cpp NODE_LLAMA_THREADS=0 | | NODE_LLAMA_THREADS: must be an integer
      NODE_MODEL_PATH=a.gguf NODE_RUNNER=llama_cpp NODE_LLAMA_MEMORY_MIB=2G | | NODE_LLAMA_MEMORY_MIB: must be an integer
      NODE_MODEL_PATH=a.gguf NODE_RUNNER=llama_cpp NODE_SANDBOX_MODE=restricted NODE_SANDBOX_ALLOWED_RUNNERS=vllm | | sandbox-runner-not-allowed
      NODE_ID=a | [ | is not YAML
      """)
  void settingsThatCannotWorkAreRefused(String variables, String yaml, String problem) {
    assertThatThrownBy(() -> read(variables, Objects.toString(yaml, "")))
        .hasMessageContaining(problem);
  }

  @Test
  void aVariableWithoutEffectIsNamed() {
    assertThat(read("NODE_TLS_CERT_PATH=a NODE_ENV=production NODE_ID=a", "").warnings())
        .contains("These variables have no effect: NODE_TLS_CERT_PATH");
  }

  @Test
  void onlyAModelFileMakesTheNodeStartLlamaServer() {
    var external = read("NODE_RUNNER=llama_cpp NODE_LLAMA_THREADS=2", "");
    var own =
        read(
            "NODE_RUNNER=llama_cpp NODE_MODEL_PATH=/m/Qwen.1.GGUF NODE_RUNNER_URL=http://localhost:8085 HOME=/h",
            "sandbox: {mode: restricted, allowedRunners: llama_cpp, allowedEndpoints: 'http://a'}");

    assertThat(external.llama()).isNull();
    assertThat(external.warnings()).contains("These variables have no effect: NODE_LLAMA_THREADS");
    assertThat(own.llama().file()).hasToString("/m/Qwen.1.GGUF");
    assertThat(own.llama().modelId()).isEqualTo("Qwen.1");
    assertThat(own.llama().environment()).containsOnlyKeys("HOME");
    assertThat(own.warnings()).noneMatch(warning -> warning.contains("no effect"));
  }

  @Test
  void twoDotsAfterALinkLeadToTheModelBesideItsTarget(@TempDir Path folder) throws IOException {
    var target = Files.createDirectories(folder.resolve("disk/node"));
    var link = Files.createSymbolicLink(folder.resolve("link"), target);

    var settings = read("NODE_RUNNER=llama_cpp NODE_MODEL_PATH=" + link + "/../m.gguf", "");

    assertThat(settings.llama().file()).isEqualTo(target.toRealPath().resolveSibling("m.gguf"));
  }

  private static NodeSettings read(String variables, String yaml) {
    var environment = new HashMap<>(Map.of("NODE_PRIVATE_KEY_PEM", Calls.NODE.export()));
    Stream.of(variables.split(" ", -1))
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> environment.put(pair[0], pair[1]));
    return NodeSettings.read(environment, yaml);
  }
}
