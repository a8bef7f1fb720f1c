package network.mandala.operator.simulation;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.http.WebSocketUpgradeResponse;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** A Kubernetes client whose requests and watches reach the {@link Api} without a socket. */
final class Connection implements HttpClient.Factory {

  private final Api api;
  private final Function<Api.Request, Api.Response> answers;
  private final List<Api.Watch> watches = new CopyOnWriteArrayList<>();
  private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();
  private Runnable onWatch = () -> {};

  /** {@code answers} asks the API, unless it plays a fault. */
  Connection(Api api, Function<Api.Request, Api.Response> answers) {
    this.api = api;
    this.answers = answers;
  }

  KubernetesClient client(String masterUrl, KubernetesSerialization serialization) {
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(masterUrl)
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(serialization)
        .withTaskExecutor(callbacks::add)
        .withHttpClientFactory(this)
        .build();
  }

  /** A client that opens a watch is about to wait, so the others must get their turn. */
  void onWatch(Runnable turn) {
    onWatch = turn;
  }

  void deliverExcept(String staleKind) {
    watches.stream().filter(watch -> !watch.kind().equals(staleKind)).forEach(Api.Watch::deliver);
    while (!callbacks.isEmpty()) {
      callbacks.remove().run();
    }
  }

  @Override
  public HttpClient.Builder newBuilder(Config config) {
    var builder = newBuilder();
    builder.tag(config.getRequestConfig());
    return builder;
  }

  @Override
  public HttpClient.Builder newBuilder() {
    return new ClientBuilder();
  }

  private final class ClientBuilder
      extends StandardHttpClientBuilder<Client, Connection, ClientBuilder> {
    ClientBuilder() {
      super(Connection.this);
    }

    @Override
    public Client build() {
      return new Client(this);
    }

    @Override
    protected ClientBuilder newInstance(Connection factory) {
      return new ClientBuilder();
    }
  }

  private final class Client extends StandardHttpClient<Client, Connection, ClientBuilder> {
    Client(ClientBuilder builder) {
      super(builder, new AtomicBoolean());
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
        StandardHttpRequest http, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
      var request =
          new Api.Request(
              http.method(),
              http.uri(),
              Objects.requireNonNullElse(http.getContentType(), ""),
              http.bodyString());
      var response = answers.apply(request);
      return CompletableFuture.completedFuture(
          new Answer(response.code(), new Body(response.body(), consumer), http));
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
        StandardWebSocketBuilder builder, WebSocket.Listener listener) {
      var http = builder.asHttpRequest();
      var socket = new WatchSocket(new Api.Request("GET", http.uri(), "", null), listener);
      watches.add(socket.watch);
      listener.onOpen(socket);
      onWatch.run();
      return CompletableFuture.completedFuture(
          new WebSocketResponse(new WebSocketUpgradeResponse(http), socket));
    }

    @Override
    protected void doClose() {
      // It holds nothing.
    }
  }

  private final class WatchSocket implements WebSocket {
    private final Api.Watch watch;
    private final WebSocket.Listener listener;

    WatchSocket(Api.Request request, WebSocket.Listener listener) {
      this.listener = listener;
      watch = api.new Watch(request, event -> listener.onMessage(this, event));
    }

    @Override
    public boolean send(ByteBuffer buffer) {
      throw new UnsupportedOperationException("a watch only receives");
    }

    /** Without an answer, the client would keep the simulation in memory for two minutes. */
    @Override
    public boolean sendClose(int code, String reason) {
      boolean wasOpen = watches.remove(watch);
      if (wasOpen) {
        listener.onClose(this, code, reason);
      }
      return wasOpen;
    }

    @Override
    public long queueSize() {
      return 0;
    }

    @Override
    public void request() {
      // The simulation decides when events are delivered.
    }
  }

  private static final class Body implements AsyncBody {
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
    private final Queue<ByteBuffer> unsent = new ArrayDeque<>();

    Body(String text, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
      this.consumer = consumer;
      unsent.add(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The consumer calls it again when it has received the text. */
    @Override
    public void consume() {
      try {
        if (!unsent.isEmpty()) {
          consumer.consume(List.of(unsent.remove()), this);
          done.complete(null);
        }
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public CompletableFuture<Void> done() {
      return done;
    }

    @Override
    public void cancel() {
      done.cancel(false);
    }
  }

  private record Answer(int code, AsyncBody body, HttpRequest request)
      implements HttpResponse<AsyncBody> {
    @Override
    public Optional<HttpResponse<?>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public List<String> headers(String key) {
      return List.of();
    }

    @Override
    public Map<String, List<String>> headers() {
      return Map.of();
    }
  }
}
