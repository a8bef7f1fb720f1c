package network.mandala.cli.infer;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import network.mandala.http.Json;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePublicKey;
import network.mandala.identity.fedai.InvalidEnvelope;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Asks what a call would cost. */
@Command(name = "quote", description = "Asks a router or node for the price and latency of a call.")
public final class InferenceQuoteCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private EnvelopeKeyOption signer;

  @Option(
      names = {"--router", "--url"},
      required = true,
      paramLabel = "URL",
      description = "URL of the router or node.")
  private URI url;

  @Option(names = "--model", required = true, paramLabel = "MODEL", description = "The model.")
  private String model;

  @Option(
      names = "--input",
      required = true,
      paramLabel = "TOKENS",
      description = "Expected input tokens.")
  private int input;

  @Option(
      names = "--output",
      required = true,
      paramLabel = "TOKENS",
      description = "Expected output tokens.")
  private int output;

  @Option(
      names = "--max-tokens",
      paramLabel = "N",
      description = "Maximum output tokens (default: --output).")
  private Integer maxTokens;

  @Option(names = "--out", paramLabel = "FILE", description = "File for the signed quote.")
  private Path out;

  @Override
  public void run() {
    var line = command.commandLine();
    var console = new Console(line.getOut(), line.getErr(), OutputFormat.TEXT, Clock.systemUTC());
    var key = signer.key(console);
    var requestId = UUID.randomUUID().toString();
    var request =
        Json.object()
            .put("requestId", requestId)
            .put("modelId", model)
            .put("maxTokens", maxTokens == null ? Math.max(1, output) : maxTokens)
            .put("inputTokensEstimate", input)
            .put("outputTokensEstimate", output);
    var response =
        new InferenceCall(url, Duration.ofSeconds(30), key, signer.keyId(key))
            .post("/quote", request);
    if (!response.at("/quote/payload/requestId").asText().equals(requestId)) {
      throw new Failure("the response is not a quote for this request");
    }
    console.progress(verify(response.path("quote"), key.profile()));
    if (out != null) {
      JsonFiles.write(out, response);
    }
    console.answer(response::toPrettyString, response);
  }

  private static String verify(JsonNode quote, KeyProfile profile) {
    try {
      var envelope = Envelope.parse(quote.toString());
      var key = EnvelopePublicKey.parse(profile, envelope.keyId());
      if (!envelope.isSignedBy(key)) {
        throw new Failure(
            "the quote is not signed by " + key.text() + ": it may have been altered in transit");
      }
      return "signed by " + key.text();
    } catch (InvalidEnvelope e) {
      throw new Failure("the response is not a signed quote", e);
    } catch (InvalidKey e) {
      return "the signature is NOT verified: the quote names its key only by an id";
    }
  }
}
