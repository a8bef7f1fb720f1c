package network.mandala.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.URI;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.identity.fedai.KeyProfile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LegacySettingsTest {
  private static final String NPUB =
      "npub1lycg5qvjtrp3qjf5f7zl382j9x6nrjz9sdhenvyxq8c3808qxmus6gq266";
  private static final String NSEC =
      "nsec1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqps52s3re";
  private static final List<Variable<?>> BOTH =
      Stream.concat(FedAiVariables.ALL.stream(), MandalaNodeVariables.ALL.stream()).toList();

  @Test
  void everyVariableHasACounterpartOrAReasonAndADefaultInItsOwnForm() {
    var unset = LegacySettings.parse(BOTH, Map.of());

    assertThat(FedAiVariables.ALL).hasSize(29);
    assertThat(MandalaNodeVariables.ALL).hasSize(22);
    assertThat(BOTH).extracting(Variable::name).doesNotHaveDuplicates();
    for (var variable : BOTH) {
      assertThat(variable.chartValue() + variable.note()).as(variable.name()).isNotEmpty();
      assertThat(unset.find(variable).isEmpty()).isEqualTo(variable.fallback().isEmpty());
    }
  }

  @Test
  void givesTypedValuesAndTakesBlankOnesAsUnset() {
    var settings =
        fedAi(
            Map.of(
                "NODE_PORT", " 8091\r",
                "NODE_ID", " ",
                "NODE_HEARTBEAT_MS", "1500",
                "NODE_REQUIRE_PAYMENT", "TRUE",
                "NODE_RELAY_BOOTSTRAP", "relay.example.com, wss://b.example.com/,",
                "NODE_RELAY_TRUST", "wss://a.example.com/?x=1=2.5,wss://b.example.com=-1",
                "PATH", "/bin"));

    assertThat(settings.get(FedAiVariables.NODE_PORT)).isEqualTo(8091);
    assertThat(settings.isSet(FedAiVariables.NODE_ID)).isFalse();
    assertThat(settings.get(FedAiVariables.NODE_ID)).isEqualTo("node-1");
    assertThat(settings.get(FedAiVariables.NODE_HEARTBEAT_MS)).isEqualTo(Duration.ofMillis(1500));
    assertThat(settings.get(FedAiVariables.NODE_REQUIRE_PAYMENT)).isTrue();
    assertThat(settings.get(FedAiVariables.NODE_RELAY_BOOTSTRAP))
        .containsExactly("relay.example.com", "wss://b.example.com/");
    assertThat(settings.get(FedAiVariables.NODE_RELAY_TRUST))
        .isEqualTo(Map.of("wss://a.example.com/?x=1", 2.5, "wss://b.example.com", -1.0));
    assertThat(settings.find(FedAiVariables.NODE_MAX_TOKENS)).isEmpty();
  }

  @Test
  void namesAllWrongVariablesWithTheirFormAndRepeatsNoValue() {
    var variables =
        Map.of(
            "NODE_PORT", "eighty",
            "NODE_RUNNER", "ollama",
            "NODE_PRIVATE_KEY_PEM", "nsec1hunter2",
            "NODE_ID", "x".repeat(20_000));

    assertThatExceptionOfType(InvalidSettings.class)
        .isThrownBy(() -> fedAi(variables))
        .withNoCause()
        .withMessage(
            """
            NODE_ID: must be at most 16384 characters
            NODE_PRIVATE_KEY_PEM: must be an Ed25519 private key in PEM (PKCS#8), an nsec or 64 hex digits
            NODE_PORT: must be an integer from 0 to 65535
            NODE_RUNNER: must be mock, http, llama_cpp, vllm or openai\
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "NODE_PORT, 65536",
    "NODE_CAPACITY_MAX, 0",
    "NODE_MAX_TOKENS, 1.5",
    "NODE_HEARTBEAT_MS, 10s",
    "NODE_REQUIRE_PAYMENT, yes",
    "NODE_ENDPOINT, localhost:8081",
    "NODE_ENDPOINT, http://a b",
    "NODE_RELAY_TRUST, wss://a.example.com",
    "NODE_RELAY_BOOTSTRAP, ftp://a.example.com x",
    "NODE_SANDBOX_ALLOWED_RUNNERS, 'http,shell'",
    "ROUTER_PUBLIC_KEY_PEM, " + NSEC,
    "ROUTER_PUBLIC_KEY_PEM, -----BEGIN PUBLIC KEY-----",
    "NODE_PRIVATE_KEY_PEM, " + NPUB,
    "MAINNET_PRIVATE_KEY, your_key_here",
    "MANDALA_NODE_SERVER_BASEURL, https://example.com/api",
    "PROJECT_DEPLOYMENT_DNS_NAME, *.example.com",
    "CPU_RATE_PER_CORE_5MIN, '1,000'",
    "CPU_RATE_PER_CORE_5MIN, -1",
    "SYSTEM_FROM_EMAIL, nobody"
  })
  void refuses(String name, String value) {
    assertThatExceptionOfType(InvalidSettings.class)
        .isThrownBy(() -> LegacySettings.parse(BOTH, Map.of(name, value)))
        .withMessageStartingWith(name + ": must be ");
  }

  @Test
  void readsKeysOfBothGenerationsAlsoOnOneLine() throws Exception {
    var pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    var first =
        fedAi(
            Map.of(
                "NODE_PRIVATE_KEY_PEM", oneLine("PRIVATE", pair.getPrivate().getEncoded()),
                "ROUTER_PUBLIC_KEY_PEM", oneLine("PUBLIC", pair.getPublic().getEncoded())));
    var second =
        fedAi(
            Map.of(
                "NODE_PRIVATE_KEY_PEM", NSEC, "NODE_KEY_ID", NPUB, "ROUTER_PUBLIC_KEY_PEM", NPUB));

    assertThat(first.get(FedAiVariables.ROUTER_PUBLIC_KEY_PEM)).hasLineCount(3);
    assertThat(FedAiVariables.hexKeyProfile(first)).isEqualTo(KeyProfile.ED25519);
    assertThat(FedAiVariables.hexKeyProfile(second)).isEqualTo(KeyProfile.SCHNORR);
  }

  @ParameterizedTest
  @CsvSource({"http, http://general", "llama_cpp, http://general", "vllm, http://vllm"})
  void prefersTheUrlOfTheChosenRunner(String runner, URI expected) {
    var settings =
        fedAi(
            Map.of(
                "NODE_RUNNER", runner,
                "NODE_RUNNER_URL", "http://general",
                "NODE_VLLM_URL", "http://vllm"));

    assertThat(settings.get(FedAiVariables.runnerUrlVariable(settings))).isEqualTo(expected);
  }

  private static LegacySettings fedAi(Map<String, String> variables) {
    return LegacySettings.parse(FedAiVariables.ALL, variables);
  }

  private static String oneLine(String kind, byte[] key) {
    return "-----BEGIN %s KEY-----\\n%s\\n-----END %s KEY-----\\n"
        .formatted(kind, Base64.getEncoder().encodeToString(key), kind);
  }
}
