package network.mandala.bridge.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.runtime.PeriodicTasks;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.archive.DataPods;

/**
 * Stands in for the operator and the kubelet. Each one-off pod that an Agent asks for runs at once,
 * and the commands of {@link #newClient} in it are {@link LocalPods}.
 */
public final class LocalOneOffs implements AutoCloseable {
  private final PeriodicTasks operator = new PeriodicTasks();
  private final Map<String, DataPods.Shell> shells = new ConcurrentHashMap<>();
  private final ApiServer api;
  private final Path volumes;

  /** An agent's volume is the folder NAMESPACE/AGENT of {@code volumes}. */
  public LocalOneOffs(ApiServer api, Path volumes) {
    this.api = api;
    this.volumes = volumes;
    operator.every(Duration.ofMillis(200), "one-offs", this::startPods);
  }

  /** For a bridge. */
  public KubernetesClient newClient() {
    var real = new KubernetesClientBuilder().withConfig(api.config()).build();
    var http = with(HttpClient.class, real.getHttpClient(), "newWebSocketBuilder", this::builder);
    return with(KubernetesClient.class, real, "getHttpClient", () -> http);
  }

  private void startPods() {
    for (var agent : api.client().resources(Agent.class).inAnyNamespace().list().getItems()) {
      var name = agent.getMetadata().getName();
      var namespace = agent.getMetadata().getNamespace();
      var local = new LocalPods(api.client(), namespace, volumes.resolve(namespace));
      for (var request : OneOff.of(agent)) {
        var shell =
            request.target().equals(OneOff.VOLUME)
                ? local.volume(name)
                : local.database(name, Engine.REDIS);
        if (shells.putIfAbsent(OneOff.jobName(name, request.id()), shell) == null) {
          startPod(namespace, name, request.id());
        }
      }
    }
  }

  private void startPod(String namespace, String agent, String id) {
    var pod =
        api.client()
            .resource(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, labels: {%s: %s, %s: '%s', %s: %s}}
                spec: {containers: [{name: tools, image: tools}]}
                """
                    .formatted(
                        OneOff.jobName(agent, id),
                        LabelKeys.AGENT,
                        agent,
                        LabelKeys.ONE_OFF,
                        id,
                        LabelKeys.COMPONENT,
                        PodLabels.COMPONENT_ONE_OFF))
            .inNamespace(namespace)
            .create();
    api.client()
        .resource(pod)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"status": {"containerStatuses": [{"name": "tools", "state": {"running": {}}}]}}""");
  }

  private WebSocket.Builder builder() {
    var target = new AtomicReference<URI>();
    return proxy(
        WebSocket.Builder.class,
        (self, method, arguments) -> {
          if (method.getName().equals("uri")) {
            target.set((URI) arguments[0]);
          }
          if (!method.getName().equals("buildAsync")) {
            return self;
          }
          var socket = new Socket((WebSocket.Listener) arguments[0]);
          Thread.ofVirtual().start(() -> run(target.get(), socket));
          return CompletableFuture.completedFuture(socket);
        });
  }

  /** The command gets no input. Its first line of errors is no PID, so nothing is ever killed. */
  private void run(URI exec, Socket socket) {
    var command =
        Stream.of(exec.getRawQuery().split("&", -1))
            .filter(parameter -> parameter.startsWith("command="))
            .map(parameter -> URLDecoder.decode(parameter.substring("command=".length()), UTF_8))
            // These are the shell that would print the PID.
            .skip(4)
            .toList();
    var shell = shells.get(exec.getPath().replaceFirst(".*/pods/(.*)/exec", "$1"));
    socket.deliver(2, "none\n");
    try {
      socket.deliver(2, shell.pipe(command, InputStream.nullInputStream(), socket));
      socket.deliver(3, "status: Success");
    } catch (IOException e) {
      socket.deliver(2, e.getMessage());
      socket.deliver(
          3,
          "---\n{reason: NonZeroExitCode, details: {causes: [{reason: ExitCode, message: '1'}]}}");
    }
  }

  /** What is written to it is the command's output. */
  private static final class Socket extends OutputStream implements WebSocket {
    private final Listener listener;

    Socket(Listener listener) {
      this.listener = listener;
    }

    void deliver(int channel, String text) {
      var bytes = text.getBytes(UTF_8);
      deliver(channel, ByteBuffer.wrap(bytes));
    }

    private void deliver(int channel, ByteBuffer bytes) {
      listener.onMessage(
          this, ByteBuffer.allocate(1 + bytes.remaining()).put((byte) channel).put(bytes).flip());
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      deliver(1, ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public boolean send(ByteBuffer input) {
      return true;
    }

    @Override
    public boolean sendClose(int code, String reason) {
      return true;
    }

    @Override
    public long queueSize() {
      return 0;
    }

    @Override
    public void request() {}
  }

  /** The same object, but for the result of one method. */
  private static <T> T with(Class<T> type, T real, String name, Supplier<Object> result) {
    return proxy(
        type,
        (_, method, arguments) -> {
          try {
            return method.getName().equals(name) ? result.get() : method.invoke(real, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Override
  public void close() {
    operator.close();
  }
}
