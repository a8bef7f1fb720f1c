package network.mandala.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunnerAllowlistTest {
  @ParameterizedTest
  @CsvSource({
    "mock, '', sandbox-runner-not-allowed",
    "vllm, '', ",
    "http, http://localhost:8085, ",
    "http, http://LOCALHOST:8085/v1/, ",
    "http, https://a.example:443/models/x, ",
    "http, https://a.example/models, ",
    "vllm, http://localhost:80850, sandbox-endpoint-not-allowed",
    "http, http://localhost:8085.b.example, sandbox-endpoint-not-allowed",
    "http, http://localhost:8085@b.example, sandbox-endpoint-not-allowed",
    "http, https://localhost:8085, sandbox-endpoint-not-allowed",
    "http, https://a.example.b.example/models, sandbox-endpoint-not-allowed",
    "http, https://a.example/models2, sandbox-endpoint-not-allowed",
    "http, https://a.example/models/../admin, sandbox-endpoint-not-allowed",
    "http, https://a.example/models/%2e%2e/admin, sandbox-endpoint-not-allowed"
  })
  void allowsListedKindsUnderListedUrls(String kind, String endpoint, String code) {
    var allowlist =
        read(
            "{mode: restricted, allowedRunners: 'http, vllm', allowedEndpoints: 'http://localhost:8085,https://a.example/models/'}");

    assertThat(allowlist.violation(kind, endpoint).map(why -> why.split(":", -1)[1]))
        .isEqualTo(Optional.ofNullable(code));
  }

  @Test
  void noListOfEndpointsAllowsAny() {
    assertThat(
            read("{mode: restricted, allowedRunners: http}").violation("http", "https://b.example"))
        .isEmpty();
  }

  @Test
  void listsCountOnlyWhenRestricted() {
    assertThat(read("{allowedRunners: vllm}").violation("http", "https://b.example")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{mode: restricted} | sandbox-allowlist-empty",
        "{allowedRunners: magic} | sandbox.allowedRunners: must be out of mock",
        "{allowedEndpoints: a.example} | sandbox.allowedEndpoints: must be http or https URLs"
      })
  void wrongListsAreNamed(String section, String problem) {
    assertThatThrownBy(() -> read(section)).hasMessageContaining(problem);
  }

  private static RunnerAllowlist read(String section) {
    var in = new ConfigReader("sandbox: " + section, Map.of());
    var allowlist = RunnerAllowlist.read(in, "sandbox");
    in.failIfAnyProblem();
    return allowlist;
  }
}
