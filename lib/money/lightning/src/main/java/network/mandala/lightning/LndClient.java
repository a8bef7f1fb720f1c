package network.mandala.lightning;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;

/** Creates and looks up invoices. Every call may throw {@link LndUnavailable}. Thread-safe. */
public final class LndClient {
  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final int MAX_CONCURRENT_REQUESTS = 16;
  private static final int MAX_MESSAGE_LENGTH = 200;

  /** The status cannot tell: a wrong path is 404 too, and an LND without invoices answers 500. */
  private static final Set<String> NO_SUCH_INVOICE =
      Set.of("unable to locate invoice", "there are no existing invoices");

  private final LndAccess access;
  private final Duration timeout;
  private final HttpClient client;
  private final Semaphore requests = new Semaphore(MAX_CONCURRENT_REQUESTS, true);

  /**
   * @param timeout of a request, and of the wait for its turn
   */
  public LndClient(LndAccess access, Duration timeout) {
    this.access = access;
    this.timeout = timeout;
    this.client = HttpClients.builder(timeout).sslContext(access.trust()).build();
  }

  private record Answer(int status, JsonNode body) {
    String message() {
      return body.path("message").asText();
    }
  }

  /**
   * Returns the new invoice in BOLT11.
   *
   * @param preimage 32 random bytes, which stay secret until it is paid
   * @param memo public: it is part of the invoice
   */
  public String addInvoice(byte[] preimage, long btcSatoshis, String memo, Duration expiry) {
    // To LND, 0 means any amount.
    if (btcSatoshis < 1) {
      throw new IllegalArgumentException("an invoice needs at least one satoshi");
    }
    var body =
        Json.object()
            .put("r_preimage", Base64.getEncoder().encodeToString(preimage))
            .put("value", Long.toString(btcSatoshis))
            .put("memo", memo)
            .put("expiry", Long.toString(Math.max(1, expiry.toSeconds())))
            // Adds route hints, without which unannounced channels cannot be reached.
            .put("private", true);
    var answer = send(request("/v1/invoices").POST(BodyPublishers.ofString(body.toString())));
    return requireMember(answer, "payment_request").path("payment_request").asText();
  }

  /** The invoice or keysend with this payment hash of 32 bytes. */
  public Optional<Invoice> findInvoice(byte[] paymentHash) {
    var answer = send(request("/v1/invoice/" + HexFormat.of().formatHex(paymentHash)));
    return NO_SUCH_INVOICE.contains(answer.message())
        ? Optional.empty()
        : Optional.of(Invoice.parse(requireMember(answer, "state")));
  }

  private JsonNode requireMember(Answer answer, String member) {
    if (answer.status() == 200 && answer.body().path(member).isTextual()) {
      return answer.body();
    }
    var message = answer.message();
    throw new LndUnavailable(
        "%s answered %d: %s"
            .formatted(
                access,
                answer.status(),
                message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH))));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(access.resolve(path))
        .header("Grpc-Metadata-macaroon", access.macaroon());
  }

  private Answer send(HttpRequest.Builder request) {
    try {
      if (!requests.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new LndUnavailable(access + " is busy with earlier requests");
      }
      try {
        return exchange(request.build());
      } finally {
        requests.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LndUnavailable("interrupted while waiting for " + access, e);
    }
  }

  private Answer exchange(HttpRequest request) throws InterruptedException {
    var pending = client.sendAsync(request, HttpClients.boundedBody(MAX_RESPONSE_BYTES));
    try {
      var response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      return new Answer(response.statusCode(), Json.PLAIN.readTree(response.body()));
    } catch (ExecutionException e) {
      throw new LndUnavailable(access + " cannot be reached: " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw new LndUnavailable(access + " did not answer in " + timeout.toMillis() + " ms", e);
    } catch (IOException e) {
      throw new LndUnavailable(access + " answered no JSON: is this its REST port?", e);
    } finally {
      pending.cancel(true);
    }
  }
}
