package network.mandala.cli.infer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.cli.Main;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiptVerifyTest {
  /** Of an older node; not in the order in which it was signed. */
  private static final String RECEIPT =
      """
      {"receipt_id": "receipt-1", "job_id": "job-1", "manifest_id": "manifest-1",
       "executor_pubkey": "fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618",
       "outputs_hash": "3c96baa113b8df9a9d366a75579175d974fe6bc651de728bf80e347178aa1d54",
       "started_at": 1700000000, "completed_at": 1700000010, "latency_ms": 100, "tokens_processed": 42.0,
       "signature": "112825b492ea1c172ae2baf9828c5197e484ff9b3a0e8bb94075c6a5b76ba1983fb1d6bc08ee5e8f025dde7bf7e41e533e2569c746491ccf76ca63884d834a04"}
      """;

  private final StringWriter said = new StringWriter();

  @TempDir Path folder;

  @Test
  void aReceiptIsProvedByItself() throws IOException {
    assertThat(verify(RECEIPT)).isZero();
    assertThat(said.toString())
        .contains("signed by fd1724385aa0", "job job-1", "42 tokens", "3c96baa113b8");
  }

  @Test
  void oneFromGossipIsProvedWithItsType() throws IOException {
    assertThat(verify(RECEIPT.replace("{", "{\"type\": \"receipt\", "))).isZero();
    assertThat(verify(RECEIPT.replace("{", "{\"type\": \"other\", "))).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"job-1, job-2", "42.0, 43.0", "fd17, fd18", "1128, 1129", "\"signature\", \"x\""})
  void oneThatWasChangedIsNone(String before, String after) throws IOException {
    assertThat(verify(RECEIPT.replace(before, after))).isEqualTo(1);
    assertThat(said.toString()).contains("not signed by the key that it names");
  }

  @Test
  void itMustBeOfTheKeyThatIsAskedFor() throws IOException {
    assertThat(verify(RECEIPT, "--executor", "00".repeat(32))).isEqualTo(1);
    assertThat(said.toString()).contains("signed by another key: fd17");
  }

  @Test
  void whatIsNoJsonIsNoReceipt() throws IOException {
    assertThat(verify("hello")).isEqualTo(1);
    assertThat(said.toString()).contains("this is not a receipt");
  }

  @Test
  void aReceiptOfAPaymentStillSaysWhatItNeeds() {
    assertThat(run("receipt", "--request-id", "r", "--payee", "p")).isEqualTo(2);
    assertThat(said.toString()).contains("--write FILE");
  }

  private int verify(String receipt, String... more) throws IOException {
    var file = Files.writeString(folder.resolve("receipt.json"), receipt);
    var arguments = new String[3 + more.length];
    arguments[0] = "receipt";
    arguments[1] = "verify";
    arguments[2] = file.toString();
    System.arraycopy(more, 0, arguments, 3, more.length);
    return run(arguments);
  }

  private int run(String... arguments) {
    var writer = new PrintWriter(said, true);
    return Main.commandLine().setOut(writer).setErr(writer).execute(arguments);
  }
}
