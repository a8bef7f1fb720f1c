package network.mandala.bridge.v2;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.tenant.service.SecretSource;

/**
 * The header by which a client says that a request is the same as one before.
 *
 * <p>IDs and new secrets are derived from it and the caller, so a lost response can be repeated
 * without being stored. The secrets change when the key {@code sessions} is rotated.
 */
final class IdempotencyKey {
  static final String NAME = "Idempotency-Key";
  static final int MAX_LENGTH = 200;

  /** The header's descriptions in the document. */
  static final String SAME_RESULT =
      "Repeating a request with the same key returns the first result. 1 to 200 visible ASCII characters. `x-bsv-idempotency-key` is the signed equivalent.";

  static final String SAME_SECRET =
      "A repeat with the same key and body returns the first result, with its secret. Use a random value of 1 to 200 visible ASCII characters.";

  private static final String HEADER = "x-bsv-idempotency-key";
  private static final String USUAL = "idempotency-key";
  private static final Pattern FORM = Pattern.compile("[\\x21-\\x7e]{1," + MAX_LENGTH + "}");

  private IdempotencyKey() {}

  /** As {@code Idempotency-Key}, or as a header that the signature covers too. */
  static Optional<String> of(Call call) {
    var key =
        Optional.ofNullable(call.headers().get(HEADER))
            .or(() -> Optional.ofNullable(call.headers().get(USUAL)));
    if (key.isPresent() && !FORM.matcher(key.get()).matches()) {
      throw Problem.invalid(
          "Idempotency-Key: must be 1 to 200 visible ASCII characters without spaces");
    }
    return key;
  }

  /**
   * Gives the same caller, key and body the same secret on every replica.
   *
   * @param what is created, and where
   */
  static SecretSource secrets(Call call, SignedTokens tokens, String what) {
    return of(call)
        .map(key -> Json.text(List.of(what, call.actor(), key, call.body())))
        .map(
            request ->
                SecretSource.seeded(
                    tokens.seal(
                        "secret",
                        HexFormat.of()
                            .formatHex(Sha256.of(request.getBytes(StandardCharsets.UTF_8))))))
        .orElse(SecretSource.RANDOM);
  }
}
