package network.mandala.gateway.openai;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import network.mandala.crds.runner.Ability;
import network.mandala.fixtures.Clocks;
import network.mandala.gateway.charging.PaidCalls;
import network.mandala.gateway.http.GatewayHandler;
import network.mandala.gateway.http.Reply;
import network.mandala.gateway.http.Request;
import network.mandala.gateway.metering.Metering;
import network.mandala.gateway.metering.Payer;
import network.mandala.gateway.pool.ModelLimits;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.StaticPools;
import network.mandala.gateway.request.Refused;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.gateway.testing.Calls;
import network.mandala.inference.Rates;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.ModelFacts;
import network.mandala.ledger.apikey.ApiKey;
import network.mandala.ledger.apikey.ApiKeys;
import network.mandala.ledger.apikey.KeyLimits;
import network.mandala.runtime.http.HttpServer;
import network.mandala.runtime.http.HttpSettings;
import org.junit.jupiter.api.Test;

/** What the client of a stream sees while a sleeping model wakes. */
class WakingStreamsTest {
  private static final String CHAT = "/v1/chat/completions";
  private static final String KEY = "mk_" + "0".repeat(43);
  private static final String BODY =
      """
      {"model":"m","stream":true,"max_tokens":9,"messages":[{"role":"user","content":"Hi"}]}\
      """;

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final AtomicBoolean pinged = new AtomicBoolean();
  private final List<String> ledgerCalls = new CopyOnWriteArrayList<>();
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  @Test
  void aCommentComesBeforeTheModelIsAwake() throws Exception {
    var response = post(gateway(this::awaitPing), CHAT);

    assertThat(response.body()).startsWith(":\n\n").contains("Hello").endsWith("[DONE]\n\n");
    assertThat(ledgerCalls).containsExactly("reserve", "settle");
  }

  @Test
  void aRefusalAfterACommentIsAnErrorEvent() throws Exception {
    var gateway =
        gateway(
            () -> {
              awaitPing();
              throw Refused.capacityExhausted();
            });

    assertThat(post(gateway, "/v1/messages").body())
        .containsSubsequence(":\n\n", "event: message_start", "event: error", "overloaded_error");
    assertThat(ledgerCalls).containsExactly("reserve", "release");
  }

  @Test
  void anEarlyRefusalKeepsItsStatusAlsoInTheMetrics() throws Exception {
    var gateway =
        gateway(
            () -> {
              throw Refused.capacityExhausted();
            });

    var response = post(gateway, CHAT);

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.headers().firstValue("retry-after")).hasValue("1");
    assertThat(meters.get("node.inference.requests").counters())
        .extracting(counter -> counter.getId().getTag("status"))
        .containsExactly("503");
  }

  @Test
  void aClientThatLeftWhileItWaitedPaysNothingForAWithheldAnswer() {
    var body = BODY.replaceFirst("\\{", "{\"response_format\":{\"type\":\"json_object\"},");
    var request = new Request("POST", CHAT, CHAT, body, "", KEY, "", "", "", "", "", _ -> body);

    ((Reply.Flow) gateway(this::awaitPing).answer(request))
        .source()
        .writeTo(
            (_, _) -> {
              pinged.set(true);
              throw new UncheckedIOException(new IOException("the client disconnected"));
            });

    assertThat(ledgerCalls).containsExactly("reserve", "release");
  }

  private void awaitPing() {
    now.set(Instant.EPOCH.plusSeconds(59));
    await().untilTrue(pinged);
  }

  private HttpResponse<String> post(OpenAi gateway, String path) throws Exception {
    var settings = HttpSettings.standard("127.0.0.1", 0);
    try (var server =
            HttpServer.startStreaming(settings, new GatewayHandler(settings, gateway::answer));
        var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client.send(
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
              .header("x-api-key", KEY)
              .POST(BodyPublishers.ofString(BODY))
              .build(),
          head -> {
            pinged.set(true);
            return BodyHandlers.ofString().apply(head);
          });
    }
  }

  private OpenAi gateway(Runnable waking) {
    var clock = Clocks.of(now::get);
    var key =
        new ApiKey(
            1, "p", "p", "", "", "", KeyLimits.NONE, now.get(), null, null, false, "", "", "");
    var keys =
        stub(
            ApiKeys.class,
            (_, method, _) -> method.getName().equals("find") ? Optional.of(key) : true);
    var metering =
        stub(
            Metering.class,
            (_, method, _) -> {
              ledgerCalls.add(method.getName());
              return new Payer.Project("p", 1, 1);
            });
    var metrics = new GatewayMetrics(meters);
    var calls = new PaidCalls("node", metering, metrics, clock);
    return new OpenAi(keys, Set.of(), sleeping(waking, clock), calls, metrics, clock);
  }

  private static Pools sleeping(Runnable waking, Clock clock) {
    var limits = new ModelLimits(1 << 20, 1 << 20, 9, Duration.ofMinutes(2), 0);
    var abilities = Set.of(Ability.CHAT, Ability.JSON);
    var awake =
        new StaticPools(
            new Greeter(), 4096, abilities, _ -> Rates.perToken(1000, 0), limits, 1, clock);
    return stub(
        Pools.class,
        (_, method, arguments) -> {
          if (method.getName().equals("take")) {
            waking.run();
          }
          return method.getName().equals("maySleep") ? true : method.invoke(awake, arguments);
        });
  }

  private static <T> T stub(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static final class Greeter implements ModelBackend {
    @Override
    public List<ModelFacts> models() {
      return List.of(new ModelFacts("m", 4096));
    }

    @Override
    public void ask(String path, JsonNode body, Consumer<JsonNode> each) {
      var event =
          """
          {"choices":[{"delta":{"content":"{\\"Hello\\":1}"},"finish_reason":"stop"}]}
          """;
      each.accept(Calls.json(event));
    }

    @Override
    public Completion infer(CompletionRequest request) {
      throw new UnsupportedOperationException("only the signed API asks this way");
    }

    @Override
    public boolean isHealthy() {
      return true;
    }
  }
}
