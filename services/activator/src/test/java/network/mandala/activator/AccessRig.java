package network.mandala.activator;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mandala.access.AccessPolicy;
import network.mandala.activator.access.AccessProxy;
import network.mandala.activator.access.AccessSettings;
import network.mandala.activator.access.AgentDirectory.UnknownCaller;
import network.mandala.activator.access.PaymentStore;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.CallPrice;
import network.mandala.proxy.Endpoint;

/** The access proxy between a stand-in bridge and a pod of the agent at chat.example. */
final class AccessRig implements AutoCloseable, Upstream, PaymentStore {
  static final AccessPolicy MEMBERS =
      new AccessPolicy("demo", Access.MEMBERS, List.of("/hooks"), null);
  static final String TOKEN = "Authorization: Bearer mt_good";
  static final String KEY = "Authorization: Bearer mk_good";

  final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  final StandInBridge bridge = new StandInBridge(vertx);
  final Map<String, ScaledToZeroAgent> agents = new ConcurrentHashMap<>();

  /** The names of the agents whose activity was reported. */
  final List<String> woken = new CopyOnWriteArrayList<>();

  /** What reached a pod. */
  final BlockingQueue<HttpServerRequest> arrived = new LinkedBlockingQueue<>();

  volatile Handler<HttpServerRequest> program = request -> request.response().end("ok");
  volatile List<Endpoint> pods = List.of(startPod());
  volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
  volatile Duration longestWait = Duration.ofSeconds(60);
  volatile Duration longestPaidAnswer = Duration.ofSeconds(60);
  volatile Duration toDrain = Duration.ofSeconds(30);
  volatile int mostRequests = 1_000;
  ColdStartQueue waiting;
  volatile boolean callerIsKnown = true;
  volatile boolean storeIsDown;
  final Map<String, String> storedPayments = new ConcurrentHashMap<>();

  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final Activity activity =
      new Activity((agent, _) -> woken.add(agent.name()), Clock.systemUTC());
  private final List<WireClient> clients = new CopyOnWriteArrayList<>();
  private AccessProxy proxy;
  private Path tokenFile;

  AccessRig(AccessPolicy policy) {
    set(policy);
  }

  static AccessPolicy priced(long satoshis) {
    return new AccessPolicy(
        "demo", Access.PUBLIC, List.of("/hooks"), new CallPrice(satoshis, List.of()));
  }

  static ScaledToZeroAgent agent(String name, AccessPolicy policy) {
    return new ScaledToZeroAgent(
        "ns", name, name, Duration.ofHours(1), null, false, false, policy, false);
  }

  static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10)).until(condition);
  }

  void set(AccessPolicy policy) {
    agents.put("chat.example", agent("chat", policy));
  }

  Endpoint startPod() {
    var server =
        vertx
            .createHttpServer()
            .requestHandler(
                request -> {
                  program.handle(request);
                  arrived.add(request);
                })
            .listen(0, "127.0.0.1")
            .await();
    return new Endpoint("127.0.0.1", server.actualPort());
  }

  /** Started at its first use, so that a test can change its limits before. */
  synchronized AccessProxy proxy() throws IOException, InterruptedException {
    if (proxy == null) {
      tokenFile = Files.writeString(Files.createTempFile("token", ""), StandInBridge.SECRET + "\n");
      waiting = new ColdStartQueue(this, longestWait, 100);
      var directory =
          new ProtectedAgents(
              host -> Optional.ofNullable(agents.get(host)), this::resolve, activity, waiting);
      var settings =
          new AccessSettings(
              "127.0.0.1",
              0,
              0,
              URI.create("http://127.0.0.1:" + bridge.port()),
              tokenFile,
              mostRequests,
              longestWait,
              longestPaidAnswer,
              toDrain);
      InstantSource time = () -> now;
      proxy = new AccessProxy(settings, directory, this, metrics, time.withZone(ZoneOffset.UTC));
    }
    return proxy;
  }

  private Optional<InternalCalls.Call> resolve(InetAddress source, String host) {
    if (!callerIsKnown || !source.isLoopbackAddress()) {
      throw new UnknownCaller();
    }
    return Optional.ofNullable(agents.get(host + ".example"))
        .map(agent -> new InternalCalls.Call(agent, "agent:worker", 80));
  }

  /** The rig closes it at the end. */
  WireClient connect() throws IOException, InterruptedException {
    var client = new WireClient(proxy().port());
    clients.add(client);
    return client;
  }

  WireClient.Response ask(String start, String... headers)
      throws IOException, InterruptedException {
    try (var client = connect()) {
      return client.send(start, headers).response();
    }
  }

  HttpServerRequest nextArrived() throws InterruptedException {
    return Optional.ofNullable(arrived.poll(60, TimeUnit.SECONDS)).orElseThrow();
  }

  int openRequests() {
    return (int) metrics.get("mandala.activator.access.connections").gauge().value();
  }

  int counted(String result) {
    return (int) metrics.counter("mandala.activator.requests", "result", result).count();
  }

  @Override
  public List<Endpoint> readyPods(ScaledToZeroAgent agent) {
    return pods;
  }

  @Override
  public List<Endpoint> startingPods(ScaledToZeroAgent agent) {
    return List.of();
  }

  @Override
  public boolean mayBeFallingAsleep(ScaledToZeroAgent agent) {
    return false;
  }

  @Override
  public void put(String name, String payment) {
    if (storeIsDown) {
      throw new IllegalStateException("the store is down");
    }
    storedPayments.compute(name, (_, _) -> payment);
  }

  @Override
  public void rename(String from, String to, String payment) {
    put(to, payment);
    put(from, null);
  }

  @Override
  public Map<String, String> load() {
    return new TreeMap<>(storedPayments);
  }

  /** Fails if a request never gave back what it held. */
  @Override
  public void close() throws IOException {
    for (var client : clients) {
      client.close();
    }
    vertx.close().await();
    try {
      if (proxy != null) {
        until(() -> openRequests() == 0);
      }
    } finally {
      if (proxy != null) {
        proxy.close();
        Files.delete(tokenFile);
      }
      activity.close();
    }
  }
}
