package network.mandala.bridge.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class GitWebhookResourceTest {
  /** The example in GitHub's documentation of webhook signatures. */
  private static final String SECRET = "It's a Secret to Everybody";

  private static final Map<String, String> SIGNED =
      Map.of(
          "x-hub-signature-256",
          "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17");
  private static final byte[] BODY = "Hello, World!".getBytes(UTF_8);

  @Test
  void takesOnlyWhatTheSecretVouchesFor() {
    assertThat(GitWebhookResource.isSigned(SIGNED, BODY, SECRET)).isTrue();
    assertThat(GitWebhookResource.isSigned(Map.of("x-gitlab-token", SECRET), BODY, SECRET))
        .isTrue();
    assertThat(GitWebhookResource.isSigned(SIGNED, new byte[1], SECRET)).isFalse();
    assertThat(GitWebhookResource.isSigned(Map.of("x-gitlab-token", "guess"), BODY, SECRET))
        .isFalse();
    assertThat(GitWebhookResource.isSigned(Map.of(), BODY, SECRET)).isFalse();
  }

  @Test
  void readsAFormAsWellAsJson() {
    assertThat(GitWebhookResource.parse("payload=%7B%22a%22%3A1%7D"))
        .isEqualTo(GitWebhookResource.parse("{\"a\":1}"));
  }
}
