package network.mandala.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.accounting.receipt.CallReceiptBody;
import network.mandala.accounting.receipt.ProviderShare;
import network.mandala.identity.PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallVerificationTest {
  private static final PrivateKey KEY = PrivateKey.parse("11".repeat(32));

  @TempDir Path folder;

  @Test
  void jsonAndHeadersAreReadAsPeopleSaveThemAndEachCallCountsOnce() throws IOException {
    var text =
        "\uFEFF%s\r\n\r\nMandala-Receipt: %s\r\n%s"
            .formatted(
                receipt("a", KEY).json(), receipt("b", KEY).header(), receipt("a", KEY).header());

    assertThat(verify(text)).isEqualTo(new CallVerification(2, 20, 18));
    assertThat(verify(text).text()).contains("prices add up to 20 sat").doesNotContain("paid");
  }

  @Test
  void theLineThatIsWrongIsNamed() {
    var foreign = receipt("b", PrivateKey.parse("22".repeat(32)));

    assertThatThrownBy(() -> verify(receipt("a", KEY).json() + "\n" + foreign.json()))
        .hasMessageContainingAll("line 2", "not signed by the provider's key");
    assertThatThrownBy(() -> verify("hello!")).hasMessageContainingAll("line 1", "neither JSON");
    assertThatThrownBy(() -> verify("\n")).hasMessageContaining("has no receipts");
  }

  private CallVerification verify(String text) throws IOException {
    var file = Files.writeString(folder.resolve("calls.txt"), text);
    return CallVerification.of(file, List.of(KEY.publicKey()));
  }

  private static CallReceipt receipt(String id, PrivateKey key) {
    var share = new ProviderShare(1000, 0);
    return CallReceipt.sign(
        new CallReceiptBody(id, Instant.EPOCH, "a", "project:a", "b", "b", "chat", "/", 10, share),
        key);
  }
}
