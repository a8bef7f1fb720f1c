package network.mandala.cli.payment;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.accounting.money.Address;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.terminal.Failure;

/** A BRC-100 wallet, by the JSON substrate of {@code @bsv/sdk}: a POST to the name of each call. */
record LocalWallet(URI url) {
  static final Pattern TXID = Pattern.compile("\\p{XDigit}{64}");

  private static final Duration CONNECT = Duration.ofSeconds(5);

  /** A person has to approve the payment. */
  private static final Duration ANSWER = Duration.ofMinutes(10);

  private static final long MOST_BYTES = 32L << 20;

  /** What the wallet shows as the application, and keeps its permissions under. */
  private static final String ORIGIN = "http://mandala-cli";

  LocalWallet {
    if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("https?")) {
      throw new Failure("--wallet-url must have the form http://HOST:PORT");
    }
  }

  /** Has the wallet sign and broadcast the payment, and returns its transaction ID. */
  String pay(Address address, long satoshis) {
    requireNetwork(address.network().name().toLowerCase(Locale.ROOT) + "net");
    var action = Json.object().put("description", "Top-up of a Mandala project");
    action
        .putArray("outputs")
        .addObject()
        .put("lockingScript", HexFormat.of().formatHex(address.lockingScript()))
        .put("satoshis", satoshis)
        .put("outputDescription", "To " + address);
    action.putObject("options").put("acceptDelayedBroadcast", false);
    var unsure = "It may have paid: look at its history before you pay again";
    try {
      var txid = call("createAction", action).path("txid").asText();
      if (!TXID.matcher(txid).matches()) {
        throw new Failure("the wallet named no transaction. " + unsure);
      }
      return txid.toLowerCase(Locale.ROOT);
    } catch (IOException e) {
      throw new Failure("the wallet's answer did not arrive. " + unsure, e);
    }
  }

  private void requireNetwork(String wanted) {
    try {
      var network = call("getNetwork", Json.object()).path("network").asText();
      if (!network.equals(wanted)) {
        throw new Failure(
            "the project is paid on %s, and the wallet is on '%s': nothing was paid"
                .formatted(wanted, printable(network)));
      }
    } catch (IOException e) {
      throw new Failure(
          "no BRC-100 wallet answers at %s: start and unlock yours, name it with --wallet-url, or leave --wallet out and pay to the address"
              .formatted(url),
          e);
    }
  }

  private JsonNode call(String name, JsonNode arguments) throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create(url.toString().replaceFirst("/+$", "") + "/" + name))
            .timeout(ANSWER)
            .header("Accept", "application/json")
            .header("Content-Type", "application/json")
            .header("Origin", ORIGIN)
            .header("Originator", ORIGIN)
            .POST(HttpRequest.BodyPublishers.ofString(arguments.toString()))
            .build();
    try (var client = HttpClients.create(CONNECT)) {
      var response = client.send(request, HttpClients.boundedBody(MOST_BYTES));
      var body = Json.PLAIN.readTree(response.body());
      if (response.statusCode() / 100 == 4 && body.has("reviewActionResults")) {
        throw new Failure(
            "the wallet could not broadcast the payment. Look at its history before you pay again");
      }
      if (response.statusCode() / 100 != 2) {
        // BSV Desktop answers 503 also if its window closes while it pays.
        boolean mayHavePaid =
            body.has("txid") || (name.equals("createAction") && response.statusCode() >= 500);
        throw new Failure(
            "the wallet refused (%d): %s".formatted(response.statusCode(), reasonIn(body))
                + (mayHavePaid ? ". Look at its history before you pay again" : ""));
      }
      return body;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  /** Wallets, and the layers of one wallet, name this field differently. */
  private static String reasonIn(JsonNode refusal) {
    return Stream.of("message", "description", "error")
        .map(field -> refusal.path(field).textValue())
        .filter(text -> text != null && !text.isBlank())
        .findFirst()
        .map(LocalWallet::printable)
        .orElse("it did not say why");
  }

  private static String printable(String text) {
    return "%.300s".formatted(text).replaceAll("\\p{Cc}", " ");
  }
}
