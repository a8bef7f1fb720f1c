package network.mandala.identity.fedai;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NostrEventTest {
  private static final SchnorrPrivateKey KEY = SchnorrPrivateKey.parse("%064x".formatted(3));
  private static final NostrEvent EVENT =
      NostrEvent.sign(
          KEY,
          Instant.ofEpochSecond(1_700_000_000),
          30020,
          List.of(List.of("d", "node-1"), List.of("t", "CAPS")),
          "h\u00e9llo \"<b>\"\n\u2028");

  @Test
  void saysWhoSignedIt() {
    assertThat(EVENT.signer()).contains(KEY.publicKey());
    assertThat(EVENT.tag("t")).contains("CAPS");
    assertThat(EVENT.tag("x")).isEmpty();
  }

  @Test
  void nothingOfItCanBeChanged() {
    var e = EVENT;
    var changed =
        List.of(
            new NostrEvent(
                e.id(), e.publicKey(), e.createdAt() + 1, e.kind(), e.tags(), e.content(), e.sig()),
            new NostrEvent(e.id(), e.publicKey(), e.createdAt(), 1, e.tags(), e.content(), e.sig()),
            new NostrEvent(
                e.id(), e.publicKey(), e.createdAt(), e.kind(), List.of(), e.content(), e.sig()),
            new NostrEvent(e.id(), e.publicKey(), e.createdAt(), e.kind(), e.tags(), "", e.sig()),
            new NostrEvent(
                "0".repeat(64),
                e.publicKey(),
                e.createdAt(),
                e.kind(),
                e.tags(),
                e.content(),
                e.sig()),
            new NostrEvent(
                e.id(),
                SchnorrPrivateKey.parse("%064x".formatted(4)).publicKey().hex(),
                e.createdAt(),
                e.kind(),
                e.tags(),
                e.content(),
                e.sig()),
            new NostrEvent(
                e.id(), e.publicKey(), e.createdAt(), e.kind(), e.tags(), e.content(), "no"));

    assertThat(changed).allSatisfy(event -> assertThat(event.signer()).isEmpty());
  }
}
