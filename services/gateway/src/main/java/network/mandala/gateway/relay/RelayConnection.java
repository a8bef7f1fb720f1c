package network.mandala.gateway.relay;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mandala.http.Json;
import network.mandala.identity.fedai.NostrEvent;

/** Sends one event to one relay (NIP-01) and waits for its acknowledgment. */
final class RelayConnection implements WebSocket.Listener {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_MESSAGE_LENGTH = 64 << 10;
  private static final int MAX_REASON_LENGTH = 200;

  private final String event;
  private final CompletableFuture<String> answer = new CompletableFuture<>();
  private final StringBuilder message = new StringBuilder();

  private RelayConnection(String event) {
    this.event = event;
  }

  /**
   * @throws IOException unless the relay accepts the event
   */
  static void publish(HttpClient client, String relay, NostrEvent event)
      throws IOException, InterruptedException {
    var connection = new RelayConnection(event.id());
    var opening =
        client
            .newWebSocketBuilder()
            .connectTimeout(TIMEOUT)
            .buildAsync(URI.create(relay), connection);
    try {
      var socket = opening.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      try {
        var unused = socket.sendText("[\"EVENT\"," + event.json() + "]", true);
        var refusal = connection.answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        if (!refusal.isEmpty()) {
          throw new IOException(refusal);
        }
      } finally {
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").orTimeout(1, TimeUnit.SECONDS);
      }
    } catch (TimeoutException e) {
      throw new IOException("no response", e);
    } catch (ExecutionException e) {
      throw new IOException("the connection failed", e);
    } finally {
      var unused = opening.thenAccept(WebSocket::abort);
    }
  }

  @Override
  public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
    message.append(data);
    if (message.length() > MAX_MESSAGE_LENGTH) {
      answer.completeExceptionally(new IOException("a message is too long"));
      return null;
    }
    if (last) {
      onMessage(message.toString());
      message.setLength(0);
    }
    socket.request(1);
    return null;
  }

  /** Ignores everything except {@code ["OK", id, accepted, why]} for this event. */
  private void onMessage(String text) {
    try {
      var reported = Json.PLAIN.readTree(text);
      if (reported.path(0).asText().equals("OK") && reported.path(1).asText().equals(event)) {
        boolean accepted = reported.path(2).asBoolean();
        answer.complete(
            accepted
                ? ""
                : "the relay rejected the event: " + printable(reported.path(3).asText()));
      }
    } catch (JsonProcessingException e) {
      answer.completeExceptionally(e);
    }
  }

  private static String printable(String text) {
    var plain = text.replaceAll("[^ -~]", "?");
    return plain.length() > MAX_REASON_LENGTH ? plain.substring(0, MAX_REASON_LENGTH) : plain;
  }

  @Override
  public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
    answer.completeExceptionally(new IOException("the relay closed the connection"));
    return null;
  }

  @Override
  public void onError(WebSocket socket, Throwable error) {
    answer.completeExceptionally(error);
  }
}
