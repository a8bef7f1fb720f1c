package network.mandala.cli.infer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import network.mandala.http.Json;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.EnvelopePublicKey;
import network.mandala.identity.fedai.InvalidEnvelope;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Asks a model. */
@Command(
    name = "infer",
    description =
        "Sends a signed prompt to a gateway or router, streams the answer and verifies "
            + "its signature.")
public class InferCommand implements Runnable {

  @Mixin private OutputOption output;
  @Mixin private EnvelopeKeyOption signer;

  @Option(
      names = {"--url", "--router"},
      paramLabel = "URL",
      defaultValue = "${env:MANDALA_GATEWAY:-http://infer.localhost:8080}",
      description =
          "URL of the gateway or router (default: $$MANDALA_GATEWAY, or the local cluster's).")
  private URI url;

  @Option(names = "--model", required = true, paramLabel = "MODEL", description = "The model.")
  private String model;

  @Option(
      names = "--max-tokens",
      paramLabel = "N",
      defaultValue = "256",
      description = "Maximum output tokens (default ${DEFAULT-VALUE}).")
  private int maxTokens;

  @Option(
      names = "--temperature",
      paramLabel = "T",
      description = "Sampling temperature (default: the runner's).")
  private Double temperature;

  @Option(
      names = "--receipts",
      paramLabel = "FILE",
      split = ",",
      description = "Payment receipts, as created by mandala receipt.")
  private List<Path> receipts = List.of();

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description = "Request id, matching the receipts (default: theirs, or generated).")
  private String requestId;

  @Option(
      names = "--node-key",
      paramLabel = "KEY",
      description =
          "Public key that must have signed the answer: npub, PEM or 64 digits (default: "
              + "the key that the answer names).")
  private String nodeKey;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "5m",
      description = "Time limit for the whole answer (default ${DEFAULT-VALUE}).")
  private Duration timeout;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "File for the signed response and usage record.")
  private Path out;

  @Option(
      names = "--payment-request-out",
      paramLabel = "FILE",
      description = "File for the payment request, if the call is refused for lack of payment.")
  private Path paymentRequestOut;

  @Option(names = "--prompt", paramLabel = "TEXT", description = "The prompt, instead of PROMPT.")
  private String promptOption;

  @Parameters(arity = "0..1", paramLabel = "PROMPT", description = "The prompt.")
  private String prompt;

  @Spec private CommandSpec command;

  @Override
  public void run() {
    if ((prompt == null) == (promptOption == null)) {
      throw new ParameterException(
          command.commandLine(), "give the prompt once: as PROMPT or with --prompt");
    }
    JsonFiles.requireWritable(out);
    JsonFiles.requireWritable(paymentRequestOut);
    var console = output.console();
    var key = signer.key(console);
    var expected = nodeKey == null ? null : nodeKey(key);
    var call = new InferenceCall(url, timeout, key, signer.keyId(key));
    var payload = payload();
    var answer = call.ask(payload, console::piece, request -> keep(request, console));
    var verified =
        VerifiedAnswer.of(
            answer,
            payload.path("requestId").asText(),
            keyId -> signerOf(keyId, key.profile(), expected));
    if (!verified.output().equals(answer.streamed()) && answer.isStreamed()) {
      throw new Failure("the streamed text differs from what the provider signed: do not trust it");
    }
    if (out != null) {
      JsonFiles.write(out, answer.whole());
    }
    console.piece(answer.isStreamed() ? System.lineSeparator() : "");
    console.progress(verified.summary());
    if (answer.isStreamed()) {
      console.answerOfPieces(verified.view());
    } else {
      console.answer(verified::output, verified.view());
    }
  }

  private Optional<EnvelopePublicKey> signerOf(
      String keyId, KeyProfile profile, EnvelopePublicKey expected) {
    try {
      return Optional.of(expected == null ? EnvelopePublicKey.parse(profile, keyId) : expected);
    } catch (InvalidKey e) {
      if (acceptsUnknownSigner()) {
        return Optional.empty();
      }
      throw new Failure(
          "the answer names its key only by an id: pass the public key with --node-key", e);
    }
  }

  /** Whether to show an answer whose key ID is a name, and so cannot be verified. */
  protected boolean acceptsUnknownSigner() {
    return false;
  }

  private void keep(JsonNode paymentRequest, Console console) {
    if (paymentRequestOut != null) {
      JsonFiles.write(paymentRequestOut, paymentRequest);
      console.progress("wrote the payment request to " + paymentRequestOut);
    }
  }

  private EnvelopePublicKey nodeKey(EnvelopePrivateKey key) {
    try {
      return EnvelopePublicKey.parse(key.profile(), nodeKey);
    } catch (InvalidKey e) {
      throw new Failure("--node-key is invalid: " + e.getMessage(), e);
    }
  }

  private ObjectNode payload() {
    var payload =
        Json.object()
            .put("modelId", model)
            .put("prompt", prompt == null ? promptOption : prompt)
            .put("maxTokens", maxTokens);
    if (temperature != null) {
      payload.put("temperature", temperature);
    }
    for (var file : receipts) {
      try {
        var receipt = JsonFiles.read(file);
        Envelope.parse(receipt.toString());
        payload.withArray("paymentReceipts").add(receipt);
      } catch (InvalidEnvelope e) {
        throw new Failure(file + " is not a receipt: " + e.getMessage(), e);
      }
    }
    var paid = payload.at("/paymentReceipts/0/payload/requestId");
    return payload.put(
        "requestId", requestId == null ? paid.asText(UUID.randomUUID().toString()) : requestId);
  }
}
