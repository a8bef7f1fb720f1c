package network.mandala.cli.infer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import network.mandala.http.Json;
import network.mandala.identity.job.JobReceipt;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Proves the receipt of a job; it needs nobody else for that. */
@Command(
    name = "verify",
    description = "Verifies the signature of a job's receipt offline, and shows what it covers.")
final class ReceiptVerifyCommand implements Runnable {
  private static final int LARGEST = 1 << 20;

  @Mixin private OutputOption output;

  @Parameters(
      paramLabel = "FILE",
      description = "The receipt, as mandala job receipt prints it; - reads the standard input.")
  private String file;

  @Option(
      names = "--executor",
      paramLabel = "HEX",
      description =
          "The key that must have signed it, 64 hexadecimal digits (default: the one that it"
              + " names).")
  private String executor;

  @Override
  public void run() {
    var given = members();
    // A receipt from gossip has this member too, which is not signed.
    given.remove("type", "receipt");
    var receipt = JobReceipt.of(given);
    var members = receipt.members();
    if (!receipt.isSigned()) {
      throw new Failure(
          "the receipt is not signed by the key that it names: it was altered or forged");
    }
    var signer = members.get("executor_pubkey");
    if (executor != null && !executor.equalsIgnoreCase(signer.toString())) {
      throw new Failure("the receipt is signed by another key: " + signer);
    }
    output
        .console()
        .answer(
            () ->
                "signed by %s: job %s, %s tokens, an output with SHA-256 %s"
                    .formatted(
                        signer,
                        members.get("job_id"),
                        String.valueOf(members.get("tokens_processed")).replaceFirst("\\.0$", ""),
                        members.get("outputs_hash")),
            members);
  }

  private Map<String, Object> members() {
    try (var in = "-".equals(file) ? System.in : open()) {
      Map<String, Object> members =
          Json.PLAIN.readValue(in.readNBytes(LARGEST), new TypeReference<>() {});
      return members == null ? new HashMap<>() : members;
    } catch (JsonProcessingException e) {
      throw new Failure("this is not a receipt: a receipt is a JSON object", e);
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private InputStream open() throws IOException {
    return Files.newInputStream(Path.of(file));
  }
}
