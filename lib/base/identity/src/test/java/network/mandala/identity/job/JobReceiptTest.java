package network.mandala.identity.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobReceiptTest {
  private static final Ed25519PrivateKey KEY = Ed25519PrivateKey.parse("09".repeat(32));

  /** A test vector of the MVP node's protocol. */
  private static final Map<String, Object> MEMBERS =
      Map.of(
          "receipt_id",
          "receipt-1",
          "job_id",
          "job-1",
          "manifest_id",
          "manifest-1",
          "outputs_hash",
          "3c96baa113b8df9a9d366a75579175d974fe6bc651de728bf80e347178aa1d54",
          "tokens_processed",
          42,
          "latency_ms",
          100,
          "started_at",
          1700000000,
          "completed_at",
          1700000010);

  @Test
  void isSignedAsTheOlderNodesDo() {
    var receipt = JobReceipt.sign(MEMBERS, KEY);

    assertThat(new String(receipt.preimage(), StandardCharsets.UTF_8))
        .isEqualTo(
            "{\"completed_at\":1700000010,\"executor_pubkey\":\"fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618\",\"job_id\":\"job-1\",\"latency_ms\":100.0,\"manifest_id\":\"manifest-1\",\"outputs_hash\":\"3c96baa113b8df9a9d366a75579175d974fe6bc651de728bf80e347178aa1d54\",\"receipt_id\":\"receipt-1\",\"signature\":\"\",\"started_at\":1700000000,\"tokens_processed\":42.0}");
    assertThat(receipt.members())
        .containsEntry(
            "signature",
            "112825b492ea1c172ae2baf9828c5197e484ff9b3a0e8bb94075c6a5b76ba1983fb1d6bc08ee5e8f025dde7bf7e41e533e2569c746491ccf76ca63884d834a04");
    assertThat(receipt.isSigned()).isTrue();
  }

  @Test
  void isNoReceiptWhenAnythingInItWasChanged() {
    var signed = JobReceipt.sign(MEMBERS, KEY).members();
    for (var name : signed.keySet()) {
      var changed = new HashMap<>(signed);
      changed.put(name, signed.get(name) instanceof Number ? (Object) 7 : "f0".repeat(32));
      assertThat(JobReceipt.of(changed).isSigned()).as(name).isFalse();
    }
    var more = new HashMap<>(signed);
    more.put("another", List.of(Map.of("b", 1, "a", true)));
    assertThat(JobReceipt.of(more).isSigned()).isFalse();
    assertThat(JobReceipt.sign(more, KEY).isSigned()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "100, 100.0", "0.1, 0.1", "1e15, 1000000000000000.0", "1e16, 1e16", "0.00001, 0.00001",
    "1e-6, 1e-6", "1.25e-7, 1.25e-7", "-1234.5, -1234.5", "0, 0.0", "1.5e20, 1.5e20"
  })
  void aFractionIsWrittenAsSerdeDoes(double number, String text) {
    assertThat(SortedJson.fraction(number)).isEqualTo(text);
  }
}
