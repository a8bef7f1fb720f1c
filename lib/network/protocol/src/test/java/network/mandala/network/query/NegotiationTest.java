package network.mandala.network.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import network.mandala.http.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NegotiationTest {
  @ParameterizedTest
  @CsvSource({
    "1.0.0, 1.0.0, json, true", "1.4.2, 1.0.0, json, true", "2.0.0, 0.9.0, json, true",
        "0.9.9, 0.1.0, json, false",
    "1.4.2, 1.1.0, json, false", "1.0.0, 1.0.0, cbor, false", "1.0, 1.0.0, json, false",
        "65536.0.0, 1.0.0, json, false"
  })
  void agreesOnTheLowerVersionIfBothAllowIt(
      String version, String minimum, String encoding, boolean success) {
    var request = Json.object().put("version", version).put("min_version", minimum);
    request.putObject("capabilities").putArray("encodings").add(encoding);

    var response = Negotiation.respond(request, Instant.EPOCH);

    assertThat(response.get("success").asBoolean()).isEqualTo(success);
    assertThat(response.hasNonNull("error")).isEqualTo(!success);
    assertThat(Version.of(response.get("agreed_version")))
        .isEqualTo(success ? Optional.of(new Version(1, 0, 0)) : Optional.empty());
  }
}
