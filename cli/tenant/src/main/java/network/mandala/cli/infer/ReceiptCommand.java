package network.mandala.cli.infer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Envelope;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Signs what was paid for a call. */
@Command(
    name = "receipt",
    description =
        "Signs a payment receipt for mandala infer --receipts, or verifies a job's "
            + "receipt (verify).",
    subcommands = ReceiptVerifyCommand.class)
public final class ReceiptCommand implements Runnable {

  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private EnvelopeKeyOption signer;

  @ArgGroup(exclusive = true, multiplicity = "0..1")
  private What what;

  /** What the receipt is for. */
  private static final class What {
    @Option(
        names = "--payment-request",
        paramLabel = "FILE",
        description = "File with the router's payment request.")
    private Path file;

    @ArgGroup(exclusive = false)
    private Named named;
  }

  private static final class Named {
    @Option(
        names = "--request-id",
        required = true,
        paramLabel = "ID",
        description = "Id of the paid request.")
    private String requestId;

    @Option(names = "--payee", required = true, paramLabel = "ID", description = "Id of the payee.")
    private String payee;
  }

  @Option(
      names = "--amount",
      paramLabel = "SATOSHIS",
      description = "Amount paid (default: the amount requested).")
  private Long amount;

  @Option(
      names = "--paid-at-ms",
      paramLabel = "MILLISECONDS",
      description = "Time of payment, in Unix milliseconds (default: now).")
  private Long paidAtMs;

  @Option(names = "--invoice", paramLabel = "TEXT", description = "The invoice that was paid.")
  private String invoice;

  @Option(names = "--payment-hash", paramLabel = "HEX", description = "Lightning payment hash.")
  private String paymentHash;

  @Option(names = "--preimage", paramLabel = "HEX", description = "Preimage of the payment hash.")
  private String preimage;

  @Option(names = "--write", paramLabel = "FILE", description = "File to write the receipt to.")
  private Path target;

  @Option(names = "--router", paramLabel = "URL", description = "Router to send the receipt to.")
  private URI router;

  @Override
  public void run() {
    // Not said by annotations: verify needs neither.
    if (what == null || target == null && router == null) {
      throw new ParameterException(
          command.commandLine(),
          "say what was paid (--payment-request FILE, or --request-id and --payee) and where the"
              + " receipt goes: --write FILE or --router URL");
    }
    var console = output.console();
    var key = signer.key(console);
    var receipt = receipt();
    var envelope =
        Envelope.sign(
            receipt.toString(),
            UUID.randomUUID().toString(),
            System.currentTimeMillis(),
            signer.keyId(key),
            key);
    if (target != null) {
      JsonFiles.write(target, tree(envelope));
    }
    if (router != null) {
      new InferenceCall(router, Duration.ofSeconds(30), key, envelope.keyId()).deliver(envelope);
    }
    console.answer(
        () -> target == null ? "The router accepted the receipt." : "Receipt: " + target, receipt);
  }

  private ObjectNode receipt() {
    var asked = what.file == null ? Json.object() : request(what.file);
    var receipt =
        Json.object()
            .put("requestId", what.file == null ? what.named.requestId : text(asked, "requestId"))
            .put("payeeType", what.file == null ? "node" : text(asked, "payeeType"))
            .put("payeeId", what.file == null ? what.named.payee : text(asked, "payeeId"))
            .put("amountSats", amount(asked))
            .put("paidAtMs", paidAtMs == null ? System.currentTimeMillis() : paidAtMs);
    put(receipt, "invoice", invoice, asked);
    put(receipt, "paymentHash", paymentHash, asked);
    if (preimage != null) {
      receipt.put("preimage", preimage);
    }
    if (asked.path("splits").isArray()) {
      receipt.set("splits", asked.path("splits"));
    }
    return receipt;
  }

  private long amount(JsonNode asked) {
    if (amount != null) {
      return amount;
    }
    if (!asked.path("amountSats").isNumber()) {
      throw new Failure("the amount is missing: use --amount");
    }
    return asked.path("amountSats").asLong();
  }

  private static void put(ObjectNode receipt, String name, String given, JsonNode asked) {
    var value = given == null ? asked.path(name).asText() : given;
    if (!value.isEmpty()) {
      receipt.put(name, value);
    }
  }

  private static String text(JsonNode asked, String name) {
    if (asked.path(name).asText().isEmpty()) {
      throw new Failure("the request for payment has no " + name);
    }
    return asked.path(name).asText();
  }

  /** As routers answer it with 402, or the envelope alone. */
  private static JsonNode request(Path file) {
    var json = JsonFiles.read(file);
    return (json.path("payment").isObject() ? json.path("payment") : json).path("payload");
  }

  private static JsonNode tree(Envelope envelope) {
    try {
      return Json.PLAIN.readTree(envelope.json());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("an envelope is JSON", e);
    }
  }
}
