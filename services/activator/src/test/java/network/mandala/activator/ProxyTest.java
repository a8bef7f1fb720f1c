package network.mandala.activator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import network.mandala.access.AccessPolicy;
import network.mandala.crds.agent.Access;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.ProxyServer;
import network.mandala.runtime.ConnectionShares;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The whole way of a request, over real connections. */
@Timeout(30)
class ProxyTest {

  private static final Duration IDLE = Duration.ofSeconds(10);
  private static final Unpaid UNPAID =
      new Unpaid("demo", "https://pay.example/?p=demo&x=1", "Ask <Ada>.");
  private static final List<ScaledToZeroAgent> AGENTS =
      List.of(
          AccessRig.agent("hello", null),
          AccessRig.agent("members", new AccessPolicy("demo", Access.MEMBERS, List.of("/"), null)),
          new ScaledToZeroAgent("other", "shop", "shop", IDLE, null, false, false, null, false),
          new ScaledToZeroAgent("ns", "quiz", "quiz", IDLE, null, true, false, null, false),
          new ScaledToZeroAgent("ns", "fails", "fails", IDLE, null, false, false, null, true),
          new ScaledToZeroAgent("ns", "poor", "poor", IDLE, UNPAID, false, false, null, false),
          new ScaledToZeroAgent(
              "ns", "blocked", "blocked", IDLE, UNPAID, false, true, null, false));
  private static final String REQUEST = "GET / HTTP/1.1\r\nHost: hello.example\r\n\r\n";
  private static final Executor BACKGROUND = task -> Thread.ofVirtual().start(task);

  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final Activity activity =
      new Activity((agent, time) -> asked.add(agent.name()), Clock.systemUTC());
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private volatile ServerSocket pod;
  private volatile boolean isReady = true;
  private volatile BooleanSupplier fallingAsleep = () -> false;
  private ColdStartQueue waiting;
  private ProxyServer listener;
  private int port;

  @BeforeEach
  void open() throws IOException {
    open(Duration.ofSeconds(10), 2, 100);
  }

  @AfterEach
  void close() throws IOException {
    listener.close();
    activity.close();
    if (pod != null) {
      pod.close();
    }
  }

  @Test
  void aRequestAndItsAnswerGoThroughAndEndTheConnection() throws IOException {
    start("HTTP/1.1 200 OK\r\nConnection: keep-alive\r\nContent-Length: 5\r\n\r\nhello");

    assertThat(ask(REQUEST))
        .isEqualTo("HTTP/1.1 200 OK\r\nContent-Length: 5\r\nConnection: close\r\n\r\nhello");
    await().until(() -> asked.contains("hello"));
  }

  @Test
  void aProtectedAgentIsNotServedOnThisPort() throws IOException {
    start("HTTP/1.1 200 OK\r\n\r\n");

    assertThat(ask("GET / HTTP/1.1\r\nHost: members.example\r\n\r\n")).startsWith("HTTP/1.1 503");
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "text/html, text/html, <h1>Temporarily unavailable</h1>",
    "*/*, text/plain, the agent is down; try again later"
  })
  void anAgentThatFailsHasAPageUntilAPodAnswers(String accept, String type, String body)
      throws IOException {
    var request = "GET / HTTP/1.1\r\nHost: fails.example\r\nAccept: " + accept + "\r\n\r\n";

    assertThat(ask(request))
        .startsWith("HTTP/1.1 503")
        .contains("Content-Type: " + type, "Retry-After: 10", "Cache-Control: no-store", body);

    start("HTTP/1.1 200 OK\r\n\r\nback");

    assertThat(ask(request)).endsWith("back");
  }

  @Test
  void aRequestForAnAgentThatSleepsWaitsForIt() throws Exception {
    var answer = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    await().until(() -> waiting.total() == 1 && !asked.isEmpty());

    start("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nwoke");

    assertThat(answer.get()).endsWith("woke");
    assertThat(waiting.total()).isZero();
  }

  @Test
  void aPodThatAppearsDuringTheWaitAnswersBeforeItIsReady() throws Exception {
    isReady = false;
    var answer = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    await().until(() -> waiting.total() == 1);

    start("HTTP/1.1 200 OK\r\n\r\nwoke");

    assertThat(answer.get()).endsWith("woke");
    assertThat(ask(REQUEST)).as("a later request").endsWith("woke");
  }

  @Test
  void theAddressOfALostPodGetsNoRequestOnceThatPodIsNotReady() throws Exception {
    listener.close();
    open(Duration.ofSeconds(2), 2, 100);
    start("HTTP/1.1 200 OK\r\n\r\n");
    fallingAsleep = () -> isReady;
    var answer = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    await().pollInterval(Duration.ofMillis(5)).until(() -> waiting.total() == 1);

    isReady = false;

    assertThat(answer.get()).startsWith("HTTP/1.1 503");
  }

  @Test
  void anOlderPodThatIsNotReadyGetsNoRequest() throws IOException {
    listener.close();
    open(Duration.ofMillis(300), 2, 100);
    isReady = false;
    start("HTTP/1.1 200 OK\r\n\r\n");

    assertThat(ask(REQUEST)).startsWith("HTTP/1.1 503");
  }

  @Test
  void aWebhookArrivesAlthoughItsSenderGaveUpDuringTheStart() throws IOException {
    try (var sender = new WireClient(port)) {
      sender.write("POST / HTTP/1.1\r\nHost: hello.example\r\nContent-Length: 4\r\n\r\npush");
      sender.socket.shutdownOutput();
      assertThat(sender.in.read()).isNegative();
    }

    pod = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    pod.setSoTimeout(20_000);

    try (var socket = pod.accept()) {
      assertThat(socket.getInputStream().readAllBytes()).asString().endsWith("\r\n\r\npush");
    }
  }

  @Test
  void aRequestThatComesAsTheAgentFallsAsleepGoesToTheNextPod() throws IOException {
    start("HTTP/1.1 200 OK\r\n\r\nnext");
    var next = pod;
    start("HTTP/1.1 200 OK\r\n\r\nending");
    try (var ending = pod) {
      fallingAsleep =
          () -> {
            pod = waiting.total() == 0 ? ending : next;
            return waiting.total() == 0;
          };

      assertThat(ask(REQUEST)).endsWith("next");
    }
  }

  @ParameterizedTest
  @CsvSource({"GET, 200", "POST, 502"})
  void aRequestWhosePodEndsIsSentAgainOnlyWhereThatDoesNoHarm(String method, int status)
      throws Exception {
    try (var ending = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      pod = ending;
      var answer =
          CompletableFuture.supplyAsync(() -> ask(REQUEST.replace("GET", method)), BACKGROUND);
      try (var socket = ending.accept()) {
        WireHead.read(socket.getInputStream());
        start("HTTP/1.1 200 OK\r\n\r\n");
      }

      assertThat(answer.get()).startsWith("HTTP/1.1 " + status);
    }
  }

  @Test
  void aVisitorWhoLeavesWithTheAnswerIsNoFailure() throws IOException {
    pod = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    try (var downstream = new WireClient(port)) {
      downstream.write(REQUEST);
      try (var socket = pod.accept()) {
        socket.getOutputStream().write(bytes("HTTP/1.1 204 No Content\r\n\r\n"));
        WireHead.read(downstream.in);
        downstream.socket.shutdownOutput();

        awaitCounted("passed");
      }
    }
  }

  @Test
  void anAgentWithSessionAffinityKeepsItsOwnCookies() throws IOException {
    start("HTTP/1.1 200 OK\r\nSet-Cookie: own=1\r\n\r\n");

    assertThat(ask(REQUEST.replace("hello", "quiz")))
        .contains("Set-Cookie: own=1", "Set-Cookie: mandala-pod=");
  }

  @Test
  void anAgentThatDoesNotStartIsNotWaitedForForEver() throws IOException {
    listener.close();
    open(Duration.ofMillis(300), 2, 100);

    assertThat(ask(REQUEST))
        .startsWith("HTTP/1.1 503 Service Unavailable\r\nRetry-After: 10\r\n")
        .endsWith("the agent did not start in 0 s; try again\n");

    start("HTTP/1.1 200 OK\r\n\r\n");

    assertThat(ask(REQUEST)).startsWith("HTTP/1.1 200");
  }

  @Test
  void soManyMayWaitAndOthersAreTurnedAwayUntilItIsAwake() throws IOException {
    var first = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    var second = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    await().until(() -> waiting.total() == 2);

    assertThat(ask(REQUEST)).contains("503", "too many requests are waiting", "try again");
    assertThat(first).isNotDone();
    assertThat(second).isNotDone();

    start("HTTP/1.1 200 OK\r\n\r\n");

    assertThat(List.of(first.join(), second.join(), ask(REQUEST)))
        .allMatch(answer -> answer.startsWith("HTTP/1.1 200"));
  }

  @Test
  void aBodyIsPassedOnInBothDirectionsWhileItComes() throws IOException {
    pod = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    try (var client = new WireClient(port)) {
      client.send("POST /", "Host: hello.example", "Content-Length: 6").write("abc");
      try (var socket = pod.accept()) {
        WireHead.read(socket.getInputStream());
        var out = socket.getOutputStream();
        out.write(bytes("HTTP/1.1 100 Continue\r\n\r\n"));
        out.write(bytes("HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\n"));
        assertThat(client.in.readNBytes(25)).asString().isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
        client.write("def");
        out.write(socket.getInputStream().readNBytes(6));
      }
      assertThat(client.rest()).endsWith("abcdef");
    }
  }

  @Test
  void anotherProtocolGoesThroughAfterAnUpgrade() throws IOException {
    start("HTTP/1.1 101 Switching Protocols\r\nUpgrade: echo\r\nConnection: Upgrade\r\n\r\nping");

    assertThat(
            ask(
                "GET / HTTP/1.1\r\nHost: hello.example\r\nUpgrade: echo\r\nConnection: Upgrade\r\n\r\n"))
        .startsWith("HTTP/1.1 101 ")
        .contains("Connection: Upgrade")
        .endsWith("ping");
  }

  @Test
  void anAgentCannotKeepTheConnectionForTheNextRequest() throws IOException {
    start("HTTP/1.1 101 Switching Protocols\r\nUpgrade: x\r\n\r\n");

    assertThat(ask(REQUEST)).startsWith("HTTP/1.1 502 ");
  }

  @Test
  void anAgentThatSaysNothingSensibleIsABadGateway() throws IOException {
    start("220 smtp ready\r\n");

    assertThat(ask(REQUEST)).startsWith("HTTP/1.1 502 ");
  }

  @Test
  void aHostThatNobodyHasAndARequestThatIsNone() {
    assertThat(ask("GET / HTTP/1.1\r\nHost: other.example\r\n\r\n")).startsWith("HTTP/1.1 404 ");
    assertThat(ask("hello\r\n\r\n")).startsWith("HTTP/1.1 400 ");
    assertThat(asked).isEmpty();
  }

  @Test
  void anAgentWhoseProjectHasNoMoneyIsNotWokenAndItsVisitorsAreTold() throws IOException {
    start("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello");

    var page = ask("GET / HTTP/1.1\r\nHost: poor.example\r\nAccept: text/html,*/*\r\n\r\n");

    assertThat(page)
        .startsWith("HTTP/1.1 402 Payment Required\r\n")
        .contains("Content-Type: text/html; charset=utf-8\r\n", "Cache-Control: no-store\r\n")
        .contains("Ask &lt;Ada&gt;.", "href=\"https://pay.example/?p=demo&amp;x=1\"")
        .endsWith("</html>\n");
    assertThat(asked).isEmpty();
    awaitCounted("unpaid");
  }

  @Test
  void aLargeRequestIsToldToo() {
    var body = "x".repeat(300_000);

    assertThat(
            ask(
                "POST / HTTP/1.1\r\nHost: poor.example\r\nAccept: application/json\r\nContent-Length: 300000\r\n\r\n"
                    + body))
        .startsWith("HTTP/1.1 402 Payment Required\r\nContent-Type: application/problem+json\r\n")
        .contains("\"status\":402");
  }

  @Test
  void requestsThatAreServedEndBeforeTheProcessDoes() throws Exception {
    var answer = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    await().until(() -> waiting.total() == 1);

    var closing = CompletableFuture.runAsync(listener::close, BACKGROUND);
    start("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nlast");

    assertThat(answer.get()).endsWith("last");
    closing.get();
  }

  @Test
  void aProjectThatHoldsItsShareIsRefusedAndOthersAreServed() throws IOException {
    listener.close();
    open(Duration.ofMinutes(1), 100, 4);
    var first = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    var second = CompletableFuture.supplyAsync(() -> ask(REQUEST), BACKGROUND);
    await().until(() -> waiting.total() == 2);

    assertThat(ask(REQUEST)).startsWith("HTTP/1.1 503 ").contains("too many open requests");

    var other =
        CompletableFuture.supplyAsync(() -> ask(REQUEST.replace("hello", "shop")), BACKGROUND);
    await().until(() -> waiting.total() == 3);
    start("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok");
    assertThat(List.of(first.join(), second.join(), other.join()))
        .allMatch(it -> it.endsWith("ok"));
    await().until(() -> ask(REQUEST).endsWith("ok"));
  }

  @Test
  void aBlockedProjectAsksForNoMoney() {
    assertThat(ask(REQUEST.replace("hello", "blocked")))
        .startsWith("HTTP/1.1 403 Forbidden")
        .contains("blocked")
        .doesNotContainIgnoringCase("pay");
    assertThat(asked).isEmpty();
  }

  private void open(Duration longestHold, int mostHeld, int mostConnections) throws IOException {
    waiting = new ColdStartQueue(new OnePod(), longestHold, mostHeld);
    listener = new ProxyServer(mostConnections, Duration.ofSeconds(10), Clock.systemUTC());
    var shares = new ConnectionShares(mostConnections);
    var exchange = new Exchange(this::find, activity, waiting, metrics, shares, listener.origins());
    port = listener.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), exchange);
  }

  private Optional<ScaledToZeroAgent> find(String host) {
    return AGENTS.stream().filter(agent -> host.equals(agent.name() + ".example")).findFirst();
  }

  private final class OnePod implements Upstream {
    @Override
    public List<Endpoint> readyPods(ScaledToZeroAgent agent) {
      return isReady ? pods() : List.of();
    }

    @Override
    public List<Endpoint> startingPods(ScaledToZeroAgent agent) {
      return isReady ? List.of() : pods();
    }

    private List<Endpoint> pods() {
      var known = pod;
      return known == null
          ? List.of()
          : List.of(new Endpoint(known.getInetAddress().getHostAddress(), known.getLocalPort()));
    }

    @Override
    public boolean mayBeFallingAsleep(ScaledToZeroAgent agent) {
      return fallingAsleep.getAsBoolean();
    }
  }

  /** A pod that gives the same answer to everybody. */
  private void start(String answer) throws IOException {
    var server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    pod = server;
    BACKGROUND.execute(
        () -> {
          while (!server.isClosed()) {
            try (var socket = server.accept()) {
              WireHead.read(socket.getInputStream());
              socket.getOutputStream().write(bytes(answer));
              socket.shutdownOutput();
            } catch (IOException e) {
              // The test is over.
            }
          }
        });
  }

  private String ask(String request) {
    return WireClient.exchange(port, request);
  }

  private void awaitCounted(String result) {
    var counter = metrics.counter("mandala.activator.requests", "result", result);
    await().until(() -> counter.count() == 1);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
