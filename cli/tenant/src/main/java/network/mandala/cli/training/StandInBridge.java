package network.mandala.cli.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import network.mandala.http.Json;
import network.mandala.identity.PublicKey;
import network.mandala.identity.bsv.AuthMessage;
import network.mandala.identity.bsv.Counterparty;
import network.mandala.identity.bsv.Nonce;
import network.mandala.identity.bsv.Preimage;
import network.mandala.identity.bsv.SignedHeaders;
import network.mandala.identity.bsv.WalletKey;

/** A bridge on loopback for one caller at a time. It signs its answers and checks nothing. */
final class StandInBridge implements AutoCloseable {
  private static final String PREFIX = "x-bsv-auth-";
  private static final int LONGEST_NONCE = 300;

  private final WalletKey key = WalletKey.parse("02".repeat(32));
  private final Nonce nonce = Nonce.random(new SecureRandom(), Nonce.MESSAGE_BYTES);
  private final HttpServer server;
  private Counterparty caller;
  private Nonce callerNonce;

  StandInBridge() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/.well-known/auth", this::shakeHands);
    server.createContext("/v2/projects", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void shakeHands(HttpExchange exchange) throws IOException {
    var hello = Json.PLAIN.readTree(exchange.getRequestBody().readAllBytes());
    caller = key.with(PublicKey.parse(hello.path("identityKey").asText()));
    callerNonce = Nonce.parse(hello.path("initialNonce").asText(), 1, LONGEST_NONCE);
    var answer =
        Json.object().put("identityKey", key.publicKey().hex()).put("initialNonce", nonce.text());
    var signature = answer.putArray("signature");
    for (byte part :
        caller.sign(
            AuthMessage.invoice(callerNonce, nonce), AuthMessage.handshake(callerNonce, nonce))) {
      signature.add(Byte.toUnsignedInt(part));
    }
    send(exchange, Json.bytes(answer));
  }

  private void answer(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    var body = Json.bytes(sample(exchange.getRequestURI().getPath()));
    var id =
        Nonce.parse(exchange.getRequestHeaders().getFirst(PREFIX + "request-id"), 1, LONGEST_NONCE);
    var signature =
        caller.sign(
            AuthMessage.invoice(nonce, callerNonce),
            Preimage.ofReply(id, 200, SignedHeaders.ofReply(Map.of()), body));
    var headers = exchange.getResponseHeaders();
    headers.set(PREFIX + "request-id", id.text());
    headers.set(PREFIX + "identity-key", key.publicKey().hex());
    headers.set(PREFIX + "nonce", nonce.text());
    headers.set(PREFIX + "your-nonce", callerNonce.text());
    headers.set(PREFIX + "signature", HexFormat.of().formatHex(signature));
    send(exchange, body);
  }

  private static JsonNode sample(String path) {
    return path.contains("/operations/")
        ? Json.object().set("result", Samples.ALL.at("/agents/items"))
        : Samples.ALL.get("projectsOfBridge");
  }

  private static void send(HttpExchange exchange, byte[] body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
