package network.mandala.activator.access;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Credit;
import network.mandala.access.AccessApi.Credited;
import network.mandala.access.AccessApi.Held;
import network.mandala.access.AccessApi.HoldByKey;
import network.mandala.access.AccessApi.HoldBySignature;
import network.mandala.access.AccessApi.Reserve;
import network.mandala.access.AccessApi.Settle;
import network.mandala.access.AccessApi.Settled;
import network.mandala.http.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The client of {@link AccessApi}. Without a decision it fails with a 503. */
final class Bridge {
  private static final Logger log = LoggerFactory.getLogger(Bridge.class);
  private static final ObjectReader READER =
      Json.PLAIN.reader().without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private static final int CONNECTIONS = 32;
  private static final Duration FOR_A_CONNECTION = Duration.ofSeconds(5);
  private static final Duration FOR_AN_ANSWER = Duration.ofSeconds(10);

  /** The bridge may ask a wallet and a broadcaster. */
  private static final Duration FOR_A_PAYMENT = Duration.ofSeconds(60);

  private static final Duration ADDRESS_AGE = Duration.ofSeconds(10);
  private static final Duration TOKEN_AGE = Duration.ofSeconds(5);
  private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);
  private static final List<Long> SETTLE_PAUSES_MILLIS = List.of(10L, 250L, 1_000L, 3_000L);

  /** An earlier release of the bridge does not know the message. */
  private static final class UnknownPath extends RuntimeException {
    UnknownPath() {
      super("it answered with status 404", null, false, false);
    }
  }

  private final Vertx vertx;
  private final AccessSettings settings;
  private final Clock clock;

  /** Apart, so that new requests cannot keep answered ones from being settled. */
  private final HttpClient checks;

  private final HttpClient settlements;

  /** Apart, because these are large, and may wait for a broadcaster. */
  private final HttpClient signedHolds;

  /** Apart, because they are needed when the others are full. */
  private final HttpClient credits;

  private Future<String> address;
  private Instant addressUntil = Instant.MIN;
  private String token;
  private Instant tokenUntil = Instant.MIN;
  private Instant nextWarning = Instant.MIN;

  Bridge(Vertx vertx, AccessSettings settings, Clock clock) {
    this.vertx = vertx;
    this.settings = settings;
    this.clock = clock;
    checks = client(vertx);
    settlements = client(vertx);
    signedHolds = client(vertx);
    credits = client(vertx);
  }

  /** Connections end early, so that new replicas of the bridge get their part. */
  private static HttpClient client(Vertx vertx) {
    return vertx
        .httpClientBuilder()
        .with(new HttpClientOptions().setConnectTimeout(2_000).setIdleTimeout(90))
        .with(new PoolOptions().setHttp1MaxSize(CONNECTIONS).setMaxLifetime(10))
        .withConnectHandler(connection -> connection.exceptionHandler(_ -> {}))
        .build();
  }

  boolean exists() {
    return settings.bridge() != null;
  }

  /** For a message that uses up a code, or counts against a limit. */
  <T> Future<T> askOnce(String path, Object message, Class<T> reply) {
    return post(checks, path, message, reply).recover(this::unchecked);
  }

  /** Never repeated, because it uses up a nonce. */
  Future<Held> hold(HoldBySignature message) {
    return post(signedHolds, AccessApi.HOLD_SIGNED, message, Held.class).recover(this::unchecked);
  }

  Future<Credited> credit(Credit message) {
    return post(credits, AccessApi.CREDIT, message, Credited.class)
        .recover(_ -> post(credits, AccessApi.CREDIT, message, Credited.class))
        .recover(this::unchecked);
  }

  /** For a repeatable message. A replica that ends closes its connections. */
  <T> Future<T> ask(String path, Object message, Class<T> reply) {
    return post(checks, path, message, reply).recover(_ -> askOnce(path, message, reply));
  }

  Future<Held> reserve(Reserve message) {
    return reserveOnce(message)
        .recover(
            _ ->
                reserveOnce(message)
                    .onSuccess(
                        held -> {
                          // The first try may have made a hold.
                          if (held.refusal() != null) {
                            releaseInBackground(message.call().id());
                          }
                        }))
        .recover(this::unchecked);
  }

  private Future<Held> reserveOnce(Reserve message) {
    var ofOne = new HoldByKey(message.call(), message.key());
    return post(checks, AccessApi.RESERVE, message, Held.class)
        .recover(ifUnknown(() -> post(checks, AccessApi.HOLD, ofOne, Held.class)));
  }

  private static <T> Function<Throwable, Future<T>> ifUnknown(Supplier<Future<T>> earlierWay) {
    return cause -> cause instanceof UnknownPath ? earlierWay.get() : Future.failedFuture(cause);
  }

  /** Tries once, for a settlement that no answer waits for. */
  Future<Settled> report(String path, Object message) {
    return post(settlements, path, message, Settled.class);
  }

  /** Tries for some seconds, because the agent has already worked. */
  Future<Settled> settle(String path, Object message) {
    return settle(path, message, 0).recover(this::unchecked);
  }

  private Future<Settled> settle(String path, Object message, int attempt) {
    var settled = report(path, message);
    if (path.equals(AccessApi.SIGN)) {
      settled = settled.recover(ifUnknown(() -> report(AccessApi.SETTLE_SIGNED, message)));
    }
    return attempt == SETTLE_PAUSES_MILLIS.size()
        ? settled
        : settled.recover(
            _ ->
                vertx
                    .timer(SETTLE_PAUSES_MILLIS.get(attempt))
                    .compose(_ -> settle(path, message, attempt + 1)));
  }

  /** For a hold that may have been taken. If this fails too, the hold expires. */
  void releaseInBackground(String callId) {
    post(checks, AccessApi.SETTLE, new Settle(callId, false), Settled.class);
  }

  private <T> Future<T> post(HttpClient client, String path, Object message, Class<T> reply) {
    if (!exists()) {
      return Future.failedFuture("this installation has no bridge");
    }
    var longest =
        path.equals(AccessApi.HOLD_SIGNED) || path.equals(AccessApi.CREDIT)
            ? FOR_A_PAYMENT
            : FOR_AN_ANSWER;
    var options =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setPort(settings.bridge().getPort() < 0 ? 80 : settings.bridge().getPort())
            .setURI(path)
            .setConnectTimeout(FOR_A_CONNECTION.toMillis())
            .setIdleTimeout(longest.toMillis())
            .putHeader("Content-Type", "application/json");
    try {
      options.putHeader("Authorization", "Bearer " + token());
    } catch (IOException | IllegalArgumentException _) {
      return Future.failedFuture("no token can be read from " + settings.tokenFile());
    }
    return address()
        .compose(host -> client.request(options.setHost(host)))
        .compose(
            request ->
                request
                    .exceptionHandler(_ -> {})
                    .send(Buffer.buffer(Json.bytes(message)))
                    .compose(response -> read(response, reply)));
  }

  private static <T> Future<T> read(HttpClientResponse response, Class<T> reply) {
    return response
        .body()
        .compose(
            body -> {
              if (response.statusCode() == 404) {
                return Future.failedFuture(new UnknownPath());
              }
              if (response.statusCode() != 200) {
                return Future.failedFuture("it answered with status " + response.statusCode());
              }
              try {
                T value = READER.readValue(body.getBytes(), reply);
                if (value != null) {
                  return Future.succeededFuture(value);
                }
              } catch (IOException _) {
                // Not its text, which may quote a cookie.
              }
              return Future.failedFuture("it sent an unreadable " + reply.getSimpleName());
            });
  }

  /**
   * The library would keep a name's first address for as long as it is used, but a Service that is
   * made anew gets another. The last one serves while the name is looked up, or if that fails.
   */
  private Future<String> address() {
    var now = clock.instant();
    if (address == null || address.failed() || (address.succeeded() && now.isAfter(addressUntil))) {
      addressUntil = now.plus(ADDRESS_AGE);
      var host = settings.bridge().getHost();
      var lookup = vertx.executeBlocking(() -> InetAddress.getByName(host).getHostAddress());
      if (address == null || address.failed()) {
        address = lookup;
      } else {
        lookup.onSuccess(_ -> address = lookup);
      }
    }
    return address;
  }

  /** Read again and again, because the provider may rotate it. */
  private String token() throws IOException {
    var now = clock.instant();
    if (now.isAfter(tokenUntil)) {
      token = Files.readString(settings.tokenFile()).strip();
      tokenUntil = now.plus(TOKEN_AGE);
    }
    return token;
  }

  private <T> Future<T> unchecked(Throwable cause) {
    var now = clock.instant();
    if (now.isAfter(nextWarning)) {
      nextWarning = now.plus(BETWEEN_WARNINGS);
      log.warn("Protected agents answer 503. Cannot ask the bridge: {}", cause.getMessage());
    }
    return Future.failedFuture(
        Refusal.of(Outcome.UNCHECKED, 503, "access cannot be checked now; try again later"));
  }
}
