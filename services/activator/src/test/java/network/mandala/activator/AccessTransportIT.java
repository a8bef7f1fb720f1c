package network.mandala.activator;

import static network.mandala.activator.AccessRig.KEY;
import static network.mandala.activator.AccessRig.MEMBERS;
import static network.mandala.activator.AccessRig.TOKEN;
import static network.mandala.activator.AccessRig.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vertx.core.http.WebSocketConnectOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import network.mandala.proxy.Endpoint;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the access proxy carries, and how it treats pods that start, end or are slow. */
class AccessTransportIT {
  private static final int MEBIBYTE = 1 << 20;

  @AutoClose private final AccessRig rig = new AccessRig(MEMBERS);

  @AutoClose
  private final ServerSocket plainPod = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

  private final AtomicLong written = new AtomicLong();

  AccessTransportIT() throws IOException {}

  @Test
  void oneConnectionCarriesManyRequestsAndAgentsShareNoneToAPodsAddress() throws Exception {
    rig.agents.put("other.example", AccessRig.agent("other", MEMBERS));
    rig.program = request -> request.response().end("" + request.remoteAddress().port());
    var ofChat = new ArrayList<String>();

    var client = rig.connect();
    assertThat(client.send("POST /", "Content-Length: 3").write("abc").response().status())
        .isEqualTo(401);
    until(
        () -> {
          ofChat.add(client.send("GET /", TOKEN).response().text());
          return ofChat.stream().distinct().count() < ofChat.size();
        });
    assertThat(client.send("GET /", TOKEN, "Host: other.example").response().text())
        .isNotEqualTo(ofChat.getLast());
  }

  @Test
  void aPodThatEndedIsSkippedAndOnlyARepeatableRequestIsSentAgain() throws Exception {
    rig.pods = List.of(new Endpoint("127.0.0.1", plainPod.getLocalPort()), rig.pods.getFirst());
    plainPod.close();
    for (int i = 0; i < 10; i++) {
      assertThat(rig.ask("POST /", TOKEN).status()).isEqualTo(200);
    }
    var count = new AtomicLong();
    rig.program =
        request -> {
          if (count.incrementAndGet() == 2) {
            request.response().end("second");
          } else {
            request.connection().close();
          }
        };

    assertThat(rig.ask("GET /", TOKEN).text()).isEqualTo("second");
    assertThat(rig.ask("POST /", TOKEN).status()).isEqualTo(502);
    assertThat(count).hasValue(3);
  }

  @Test
  void aPaidStreamArrivesEventByEventAndABrokenOneDoesNotLookComplete() throws Exception {
    rig.set(AccessRig.priced(10));
    rig.program = request -> request.response().setChunked(true).writeHead();
    var client = rig.connect().send("GET /events", KEY);
    var stream = rig.nextArrived();
    assertThat(client.head().header("mandala-receipt")).hasSize(1);

    stream.response().write("data: 1\n\n");
    assertThat(client.chunk()).asString().isEqualTo("data: 1\n\n");

    stream.connection().close();
    assertThatThrownBy(client::chunk).isInstanceOf(IOException.class);
  }

  @Test
  void aWebSocketIsOneCall() throws Exception {
    rig.agents.put("127.0.0.1", AccessRig.agent("chat", AccessRig.priced(10)));
    rig.program =
        request ->
            request
                .toWebSocket()
                .onSuccess(
                    socket -> {
                      socket.writeTextMessage("hello " + request.getHeader("mandala-caller"));
                      socket.textMessageHandler(
                          text -> socket.writeTextMessage(text).onSuccess(_ -> socket.close()));
                    });
    var heard = new CopyOnWriteArrayList<String>();
    var client = rig.vertx.createWebSocketClient();
    var socket =
        client.webSocket().textMessageHandler(heard::add).closeHandler(_ -> heard.add("end"));
    var options = new WebSocketConnectOptions().setHost("127.0.0.1").setPort(rig.proxy().port());

    socket.connect(options.addHeader("Authorization", "Bearer mk_good")).await();
    socket.writeTextMessage("x".repeat(200_000));

    until(() -> heard.contains("end") && rig.openRequests() == 0);
    assertThat(heard).containsExactly("hello project:other", "x".repeat(200_000), "end");
    until(() -> rig.bridge.earned.get() == 10);
    client.close().await();
  }

  @Test
  void aRefusedUpgradeLeavesNoTunnelAndNoOtherProtocolIsOffered() throws Exception {
    try (var client = rig.connect()) {
      client.send("GET /hooks", "Connection: Upgrade", "Upgrade: websocket").response();
      client.send("GET /hooks", "Connection: Upgrade", "Upgrade: h2c").response();

      assertThat(client.send("GET /secret").response().status()).isEqualTo(401);
    }
    assertThat(rig.nextArrived().getHeader("upgrade")).isEqualTo("websocket");
    assertThat(rig.nextArrived().getHeader("upgrade")).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Forwarded-Proto: http", "HTTP2-Settings: AAMAAABk"})
  void aFirstRequestThatOffersHttp2IsServedWithOrWithoutItsSettings(String header)
      throws Exception {
    var answer = rig.ask("GET /", TOKEN, "Connection: Upgrade", "Upgrade: h2c", header);

    assertThat(answer.text()).isEqualTo("ok");
  }

  @Test
  void onlyAMemberIsToldToContinueWithALargeBody() throws Exception {
    rig.program = request -> request.body().onSuccess(request.response()::end);
    var body = random(20 * MEBIBYTE);
    var length = "Content-Length: " + body.length;

    var refused = rig.ask("PUT /", length, "Expect: 100-continue");

    assertThat(refused.status()).isEqualTo(401);
    assertThat(refused.header("connection")).containsExactly("close");
    var client = rig.connect().send("PUT /", TOKEN, length, "Expect: 100-continue");
    assertThat(client.head().status()).isEqualTo(100);
    assertThat(Arrays.equals(client.write(body).response().body(), body)).isTrue();
  }

  @Test
  void anAnswerBeforeTheEndOfTheUploadArrives() throws Exception {
    rig.program = request -> request.pause().response().setStatusCode(413).end("too large");

    var client = rig.connect().send("PUT /", TOKEN, "Content-Length: " + 20 * MEBIBYTE);
    assertThat(client.write(new byte[20 * MEBIBYTE]).response().text()).isEqualTo("too large");
    assertThat(client.send("HEAD /", TOKEN).head().status()).isEqualTo(413);
  }

  @Test
  void aSlowCallerSlowsThePodAndGetsAllOfAnAnswerThatEndsWithItsConnection() throws Exception {
    answerOnce("HTTP/1.0 200 OK\r\n\r\n", 64);
    var client = rig.connect().send("GET /", TOKEN);
    var before = new AtomicLong(-1);
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(300))
        .until(() -> written.get() > 0 && before.getAndSet(written.get()) == written.get());

    assertThat(written).hasValueLessThan(48);
    assertThat(client.response().body().length).isEqualTo(64 * MEBIBYTE);
  }

  @Test
  void anInterimAnswerIsNotTakenForTheFinalOne() throws Exception {
    answerOnce("HTTP/1.1 102 Processing\r\n\r\n", 0);

    assertThat(rig.ask("GET /", TOKEN).status()).isEqualTo(502);
  }

  @Test
  void theAnswerAfterAnInterimOneArrives() throws Exception {
    answerOnce("HTTP/1.1 102 Processing\r\n\r\nHTTP/1.1 200 OK\r\n\r\nok", 0);

    assertThat(rig.ask("GET /", TOKEN).text()).isEqualTo("ok");
  }

  @Test
  void nothingIsServedAfterAMalformedRequest() throws Exception {
    try (var client = rig.connect()) {
      client.write("GET / HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\nHost: chat.example\r\n\r\n");

      assertThat(client.response().status()).isEqualTo(400);
    }
    rig.proxy().close();
    assertThat(rig.counted("unauthenticated")).isZero();
  }

  @Test
  void aPodThatNeverFinishesAHeadLosesItsOldestConnections() throws Exception {
    var silent = new ArrayList<WireClient>();
    try {
      for (int i = 0; i < 1_001; i++) {
        silent.add(new WireClient(rig.proxy().internalPort()));
      }

      assertThat(silent.getFirst().in.read()).isNegative();
      assertThat(silent.getLast().send("GET /", "Host: chat").response().text()).isEqualTo("ok");
    } finally {
      for (var client : silent) {
        client.close();
      }
    }
  }

  private void answerOnce(String head, int mebibytes) {
    rig.pods = List.of(new Endpoint("127.0.0.1", plainPod.getLocalPort()));
    Thread.startVirtualThread(
        () -> {
          try (var socket = plainPod.accept()) {
            WireHead.read(socket.getInputStream());
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            while (written.get() < mebibytes) {
              socket.getOutputStream().write(new byte[MEBIBYTE]);
              written.incrementAndGet();
            }
          } catch (IOException e) {
            // The test is over.
          }
        });
  }

  private static byte[] random(int count) {
    var bytes = new byte[count];
    new Random(1).nextBytes(bytes);
    return bytes;
  }
}
