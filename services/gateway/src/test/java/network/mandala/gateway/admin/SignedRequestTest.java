package network.mandala.gateway.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import network.mandala.gateway.request.Refused;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.NostrEvent;
import network.mandala.identity.fedai.SchnorrPrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignedRequestTest {
  private static final SchnorrPrivateKey KEY = SchnorrPrivateKey.parse("%064x".formatted(6));
  private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
  private static final String URL = "https://infer.example.com/admin/routers";

  @Test
  void saysWhoSigned() {
    var signed = SignedRequest.check(header(27235, 60, URL, "PUT", "{}"), "PUT", URL, "{}", NOW);

    assertThat(signed.signer()).isEqualTo(KEY.publicKey());
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "none",
      textBlock =
          """
          27234, 0,   https://infer.example.com/admin/routers,    PUT, {},    kind: must be 27235
          27235, 61,  https://infer.example.com/admin/routers,    PUT, {},    created_at: must be
          27235, -61, https://infer.example.com/admin/routers,    PUT, {},    created_at: must be
          27235, 0,   https://infer.example.com/admin/routers/,   PUT, {},    u: must be https
          27235, 0,   https://infer.example.com/admin/routers?a,  PUT, {},    u: must be https
          27235, 0,   https://infer.example.com/admin/routers,    GET, {},    method: must be PUT
          27235, 0,   https://infer.example.com/admin/routers,    PUT, [],    payload: must be
          27235, 0,   https://infer.example.com/admin/routers,    PUT, none,  payload: must be
          """)
  void whatWasSignedIsWhatCame(
      int kind, int seconds, String url, String method, String body, String detail) {
    var header = header(kind, seconds, url, method, body);

    assertThatThrownBy(() -> SignedRequest.check(header, "PUT", URL, "{}", NOW))
        .isInstanceOfSatisfying(
            Refused.class,
            refused -> {
              assertThat(refused.status()).isEqualTo(401);
              assertThat(refused.details().getFirst()).startsWith(detail);
            });
  }

  /** Changed at random, always in the same way. */
  @Test
  void noOtherHeaderIsTaken() {
    var random = new Random(7);
    var header = header(27235, 0, URL, "PUT", "{}");
    var event = Base64.getDecoder().decode(header.substring(6));
    for (int i = 0; i < 20_000; i++) {
      var bytes = event.clone();
      int at = random.nextInt(bytes.length);
      bytes[at] = (byte) (bytes[at] + 1 + random.nextInt(255));
      var changed = "Nostr " + Base64.getEncoder().encodeToString(bytes);

      assertThatThrownBy(() -> SignedRequest.check(changed, "PUT", URL, "{}", NOW))
          .isInstanceOf(Refused.class);
    }
  }

  private static String header(int kind, int seconds, String url, String method, String body) {
    var tags = new ArrayList<>(List.of(List.of("u", url), List.of("method", method)));
    if (body != null) {
      tags.add(List.of("payload", HexFormat.of().formatHex(Sha256.of(body.getBytes(UTF_8)))));
    }
    var event = NostrEvent.sign(KEY, NOW.plusSeconds(seconds), kind, tags, "");
    return "Nostr " + Base64.getEncoder().encodeToString(event.json().getBytes(UTF_8));
  }
}
