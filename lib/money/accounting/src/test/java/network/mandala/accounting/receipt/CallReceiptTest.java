package network.mandala.accounting.receipt;

import static network.mandala.accounting.receipt.Fixtures.NODE_KEY;
import static network.mandala.accounting.receipt.Fixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.identity.CanonicalJson;
import network.mandala.identity.PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallReceiptTest {
  private static final CallReceipt RECEIPT =
      CallReceipt.sign(
          new CallReceiptBody(
              "ab".repeat(16),
              NOON,
              "id-a",
              "project:a",
              "id-b",
              "b",
              "chat",
              "/grüße \"x\"",
              15,
              new ProviderShare(1000, 7000)),
          NODE_KEY);

  @ParameterizedTest
  @CsvSource({
    // price, basis points, carry before; then share, carry after
    "10,         1000,    0,         1,    0",
    "1,          1000,    0,         0, 1000",
    "1,          1000, 9000,         1,    0",
    "15,         1000, 7000,         2, 2000",
    "7,             0, 9999,         0, 9999",
    "100000000, 10000, 9999, 100000000, 9999",
  })
  void theShareIsRoundedDownAndItsRemainderCarried(
      long price, int basisPoints, int before, long satoshis, int after) {
    var share = new ProviderShare(basisPoints, before);

    assertThat(share.satoshisOf(price)).isEqualTo(satoshis);
    assertThat(share.carryAfter(price)).isEqualTo(after);
  }

  @Test
  void itIsCanonicalJsonAndReadsBackFromItsHeader() {
    assertThat(RECEIPT.json()).isEqualTo(CanonicalJson.of(RECEIPT.json()));
    assertThat(CallReceipt.parse(RECEIPT.header())).isEqualTo(RECEIPT);
    assertThat(isAccepted(RECEIPT.json())).isTrue();
    assertThat(RECEIPT.isSignedBy(List.of(PrivateKey.parse("22".repeat(32)).publicKey())))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/grüße/😀\177", "/\037\n\\"})
  void itsBodyIsCanonicalWithAnyPath(String path) {
    var body = new CallReceiptBody("", NOON, "", "", "", "", "", path, 1, RECEIPT.body().share());

    assertThat(body.json()).isEqualTo(CanonicalJson.of(body.json()));
  }

  @Test
  void noChangedCharacterIsAccepted() {
    for (int i = 0; i < RECEIPT.json().length(); i++) {
      var changed = RECEIPT.json().toCharArray();
      changed[i] = (char) (changed[i] ^ 1);

      assertThat(isAccepted(new String(changed))).as("at %d", i).isFalse();
    }
  }

  private static boolean isAccepted(String json) {
    try {
      return CallReceipt.parse(json).isSignedBy(List.of(NODE_KEY.publicKey()));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
