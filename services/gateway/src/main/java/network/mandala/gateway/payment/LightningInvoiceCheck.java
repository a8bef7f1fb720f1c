package network.mandala.gateway.payment;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import network.mandala.gateway.request.Refused;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.runtime.Backoff;
import network.mandala.runtime.Pause;

/** Asks a Lightning service whether a payment has settled. Fails closed. */
final class LightningInvoiceCheck {

  private static final Backoff BACKOFF =
      new Backoff(Duration.ofMillis(100), 2, Duration.ofSeconds(1));
  private static final int MAX_RESPONSE_BYTES = 64 << 10;
  private static final int MAX_DETAIL_LENGTH = 200;

  private final PaymentSettings settings;
  private final HttpClient client;

  LightningInvoiceCheck(PaymentSettings settings) {
    this.settings = settings;
    this.client = HttpClients.create(settings.verifyTimeout());
  }

  void requireSettled(Receipt receipt) {
    if (!settings.hasVerifyUrl()) {
      return;
    }
    for (int attempt = 0; attempt < settings.verifyAttempts(); attempt++) {
      if (attempt > 0) {
        pause(attempt);
      }
      var answer = ask(receipt);
      if (answer.isPresent()) {
        requirePaid(answer.get());
        return;
      }
    }
    throw new Refused(400, "payment-unsettled", List.of("the payment could not be verified"));
  }

  private static void requirePaid(JsonNode answer) {
    if (answer.path("paid").isBoolean() && answer.path("paid").asBoolean()) {
      return;
    }
    var detail = answer.path("detail").asText();
    throw detail.isEmpty() || detail.length() > MAX_DETAIL_LENGTH
        ? new Refused(400, "payment-unsettled")
        : new Refused(400, detail);
  }

  private Optional<JsonNode> ask(Receipt receipt) {
    var body =
        Json.object()
            .put("paymentHash", receipt.paymentHash())
            .put("preimage", receipt.preimage())
            .put("amountSats", (long) receipt.amountSats())
            .put("payeeId", receipt.payeeId())
            .put("requestId", receipt.requestId());
    if (!receipt.invoice().isEmpty()) {
      body.put("invoice", receipt.invoice());
    }
    var request =
        HttpRequest.newBuilder(settings.verifyUrl())
            .timeout(settings.verifyTimeout())
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(body.toString()))
            .build();
    try {
      var response = client.send(request, BodyHandlers.ofInputStream());
      try (var in = response.body()) {
        var bytes = in.readNBytes(MAX_RESPONSE_BYTES);
        return response.statusCode() == 200
            ? Optional.of(Json.PLAIN.readTree(new String(bytes, StandardCharsets.UTF_8)))
            : Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Backs off with jitter. */
  private static void pause(int attempt) {
    long max = BACKOFF.delay(attempt - 1).toMillis();
    Pause.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextLong(max / 2, max + 1)));
  }
}
