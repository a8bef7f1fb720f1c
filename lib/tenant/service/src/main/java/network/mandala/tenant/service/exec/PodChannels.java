package network.mandala.tenant.service.exec;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.exec.TerminalSize;

/**
 * A command's streams over one WebSocket. Uses protocol version 5 directly, because fabric8 cannot
 * signal the end of input.
 */
final class PodChannels implements ExecSession {
  private static final String PROTOCOL = "v5.channel.k8s.io";
  private static final Duration CONNECT = Duration.ofSeconds(30);
  private static final Duration SHORT_COMMAND = Duration.ofMillis(300);
  private static final Duration PAUSE = Duration.ofMillis(1);

  /** The channels of the protocol: the first byte of each message. */
  private static final byte INPUT = 0;

  private static final byte OUTPUT = 1;
  private static final byte ERRORS = 2;
  private static final byte STATUS = 3;
  private static final byte SIZE = 4;
  private static final byte END = (byte) 255;

  private static final int LARGEST_MESSAGE = 32 << 10;
  private static final int GOING_AWAY = 1000;

  private final BlockingQueue<ExecEvent> events;
  private final WebSocket socket;
  private volatile boolean hasEnded;

  private PodChannels(BlockingQueue<ExecEvent> events, WebSocket socket) {
    this.events = events;
    this.socket = socket;
  }

  /**
   * Starts it.
   *
   * @throws KubernetesClientException if the API server refuses or does not answer
   */
  static PodChannels open(KubernetesClient client, PodCommand command) {
    var events = new LinkedBlockingQueue<ExecEvent>();
    var opening =
        client
            .getHttpClient()
            .newWebSocketBuilder()
            .uri(command.at(client.getMasterUrl()))
            .subprotocol(PROTOCOL)
            .buildAsync(new Listener(events));
    try {
      return new PodChannels(events, opening.get(CONNECT.toSeconds(), TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      opening.cancel(true);
      Thread.currentThread().interrupt();
      throw new KubernetesClientException("interrupted", e);
    } catch (TimeoutException e) {
      opening.cancel(true);
      throw new KubernetesClientException("the pod does not answer", e);
    } catch (ExecutionException e) {
      throw refused(e.getCause());
    }
  }

  private static KubernetesClientException refused(Throwable cause) {
    if (!(cause instanceof WebSocketHandshakeException handshake)) {
      return new KubernetesClientException("no connection to the pod", cause);
    }
    int code = handshake.getResponse().code();
    var message = "pods/exec failed with status " + code;
    return new KubernetesClientException(
        message, code, new StatusBuilder().withCode(code).withMessage(message).build());
  }

  /** Queues messages with backpressure. */
  private record Listener(BlockingQueue<ExecEvent> events) implements WebSocket.Listener {
    @Override
    public void onMessage(WebSocket socket, ByteBuffer message) {
      if (message.remaining() <= 1) {
        // Each channel begins with an empty one.
        socket.request();
        return;
      }
      byte channel = message.get();
      var bytes = new byte[message.remaining()];
      message.get(bytes);
      switch (channel) {
        case OUTPUT -> events.add(new ExecEvent.Output(bytes));
        case ERRORS -> events.add(new ExecEvent.Errors(bytes));
        case STATUS -> events.add(ExitStatus.read(bytes));
        default -> socket.request();
      }
    }

    @Override
    public void onMessage(WebSocket socket, String message) {
      socket.request();
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason) {
      events.add(new ExecEvent.Lost("the connection was closed: " + reason));
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      events.add(new ExecEvent.Lost(String.valueOf(error.getMessage())));
    }
  }

  @Override
  public Optional<ExecEvent> next(Duration patience) throws InterruptedException {
    var event = events.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
    if (event != null) {
      hasEnded |= event instanceof ExecEvent.Last;
      socket.request();
    }
    return Optional.ofNullable(event);
  }

  @Override
  public boolean write(byte[] bytes, int length) {
    for (int from = 0; from < length; from += LARGEST_MESSAGE) {
      if (!send(INPUT, Arrays.copyOfRange(bytes, from, Math.min(length, from + LARGEST_MESSAGE)))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void endInput() {
    // A write to a connection that the server has just closed resets it, and the exit code is lost.
    // So a command that ends at once gets the time to.
    LockSupport.parkNanos(SHORT_COMMAND.toNanos());
    if (!hasEnded) {
      send(END, new byte[] {INPUT});
    }
  }

  @Override
  public void resize(TerminalSize size) {
    send(
        SIZE,
        "{\"Width\":%d,\"Height\":%d}"
            .formatted(size.columns(), size.rows())
            .getBytes(StandardCharsets.UTF_8));
  }

  /** Serialized, because the WebSocket forbids concurrent sends. */
  private synchronized boolean send(byte channel, byte[] bytes) {
    try {
      while (socket.queueSize() > 0) {
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    return socket.send(ByteBuffer.allocate(1 + bytes.length).put(channel).put(bytes).flip());
  }

  /** The server closes it after the last message. */
  @Override
  public void close() {
    if (!hasEnded) {
      socket.sendClose(GOING_AWAY, "");
    }
  }
}
