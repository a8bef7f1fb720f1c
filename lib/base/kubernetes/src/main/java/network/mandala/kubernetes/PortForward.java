package network.mandala.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.utils.URLUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port on loopback that leads to a pod's port. fabric8's own loses data: the JDK's WebSocket
 * refuses a message while the previous one is being written, and fabric8 goes on with the next.
 */
public final class PortForward implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PortForward.class);
  private static final String PROTOCOL = "v4.channel.k8s.io";
  private static final Duration CONNECT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(1);
  private static final int LARGEST_MESSAGE = 32 << 10;
  private static final int NORMAL_CLOSURE = 1000;

  /** The first byte of a message. The only other channel carries errors. */
  private static final byte DATA = 0;

  private final KubernetesClient client;
  private final URI target;
  private final ServerSocket server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private PortForward(KubernetesClient client, URI target, ServerSocket server) {
    this.client = client;
    this.target = target;
    this.server = server;
  }

  /** Listens on a free port. The pod is first contacted when a connection comes. */
  public static PortForward open(KubernetesClient client, String namespace, String pod, int port) {
    var path = "api/v1/namespaces/%s/pods/%s/portforward?ports=%d".formatted(namespace, pod, port);
    try {
      var forward =
          new PortForward(
              client,
              URI.create(URLUtils.join(client.getMasterUrl().toString(), path)),
              new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1")));
      forward.threads.execute(forward::accept);
      return forward;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public int localPort() {
    return server.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        var connection = server.accept();
        threads.execute(() -> forward(connection));
      }
    } catch (IOException | RejectedExecutionException _) {
      // Closed.
    }
  }

  private void forward(Socket connection) {
    try (connection) {
      connection.setTcpNoDelay(true);
      var pod =
          client
              .getHttpClient()
              .newWebSocketBuilder()
              .uri(target)
              .subprotocol(PROTOCOL)
              .buildAsync(new Receiver(connection))
              .get(CONNECT.toSeconds(), TimeUnit.SECONDS);
      try {
        send(connection, pod);
      } finally {
        pod.sendClose(NORMAL_CLOSURE, "");
      }
    } catch (ExecutionException | TimeoutException e) {
      log.warn("Cannot forward to {}: {}", target.getPath(), e.toString());
    } catch (IOException | InterruptedException _) {
      // One side has closed, and now the other one is closed too.
    }
  }

  private static void send(Socket connection, WebSocket pod)
      throws IOException, InterruptedException {
    var message = new byte[1 + LARGEST_MESSAGE];
    message[0] = DATA;
    int length;
    while ((length = connection.getInputStream().read(message, 1, LARGEST_MESSAGE)) >= 0
        && pod.send(ByteBuffer.wrap(message, 0, 1 + length))) {
      while (pod.queueSize() > 0) {
        Thread.sleep(PAUSE);
      }
    }
  }

  /** Writes what the pod sends to the local connection, one message at a time. */
  private static final class Receiver implements WebSocket.Listener {
    private final Socket connection;

    /** Each of the two channels begins with the port's number. */
    private int headers = 2;

    Receiver(Socket connection) {
      this.connection = connection;
    }

    @Override
    public void onMessage(WebSocket pod, ByteBuffer message) {
      if (headers > 0) {
        headers--;
      } else if (message.hasRemaining() && message.get() == DATA) {
        var bytes = new byte[message.remaining()];
        message.get(bytes);
        try {
          connection.getOutputStream().write(bytes);
        } catch (IOException _) {
          disconnect();
        }
      } else {
        disconnect();
      }
      pod.request();
    }

    @Override
    public void onClose(WebSocket pod, int code, String reason) {
      disconnect();
    }

    @Override
    public void onError(WebSocket pod, Throwable error) {
      disconnect();
    }

    private void disconnect() {
      try {
        connection.close();
      } catch (IOException e) {
        log.debug("Closing a forwarded connection failed", e);
      }
    }
  }

  /** Also ends the open connections. */
  @Override
  public void close() {
    threads.shutdownNow();
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
