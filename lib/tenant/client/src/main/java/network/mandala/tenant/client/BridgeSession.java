package network.mandala.tenant.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.exec.ExecEvent;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.exec.TerminalSize;

/**
 * A command that a bridge runs. What is typed goes there in signed requests, one after the other.
 */
public final class BridgeSession implements ExecSession {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MOST_EVENTS = 16;

  /** Its Base64 fits into a request. */
  private static final int LARGEST_INPUT = 256 << 10;

  private final BridgeClient bridge;
  private final String inputs;
  private final BridgeEvents stream;
  private final BlockingQueue<ExecEvent> events = new ArrayBlockingQueue<>(MOST_EVENTS);
  private final Thread reader = Thread.ofVirtual().name("output").unstarted(this::read);

  private BridgeSession(BridgeClient bridge, String inputs, BridgeEvents stream) {
    this.bridge = bridge;
    this.inputs = inputs;
    this.stream = stream;
  }

  /**
   * Starts it.
   *
   * @param agent its path at the bridge
   * @param wanted the command
   */
  public static BridgeSession start(
      BridgeClient bridge, String agent, ObjectNode wanted, boolean tty) {
    wanted.put("inputFollows", true);
    if (tty) {
      // The size that a terminal has where nobody knows it; the real one follows.
      wanted.putObject("terminal").put("columns", 80).put("rows", 24);
    }
    var started = bridge.postOnce(agent + "/exec", wanted);
    var session =
        new BridgeSession(
            bridge,
            agent + "/exec/" + started.path("id").asText() + "/input",
            bridge.events(started.path("eventsUrl").asText(), "", TIMEOUT));
    session.reader.start();
    return session;
  }

  private void read() {
    try {
      stream.forEach(event -> event(event).ifPresent(this::put));
      put(new ExecEvent.Lost("the bridge closed the stream"));
    } catch (TenantError closed) {
      // Nobody takes them any more.
    }
  }

  private void put(ExecEvent event) {
    try {
      events.put(event);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TenantError(ErrorCode.UNAVAILABLE, "closed", e);
    }
  }

  static Optional<ExecEvent> event(BridgeEvents.Event event) {
    return switch (event.name()) {
      case "output" -> Optional.of(new ExecEvent.Output(bytes(event.data())));
      case "errors" -> Optional.of(new ExecEvent.Errors(bytes(event.data())));
      case "end" -> Optional.of(end(event.data()));
      default -> Optional.empty(); // of a newer bridge
    };
  }

  private static ExecEvent end(JsonNode data) {
    var why = data.path("message").asText();
    int exitCode = data.path("exitCode").asInt(1);
    return why.isEmpty() ? new ExecEvent.Ended(exitCode) : new ExecEvent.Stopped(exitCode, why);
  }

  private static byte[] bytes(JsonNode data) {
    return Base64.getDecoder().decode(data.path("data").asText());
  }

  @Override
  public Optional<ExecEvent> next(Duration timeout) throws InterruptedException {
    return Optional.ofNullable(events.poll(timeout.toMillis(), TimeUnit.MILLISECONDS));
  }

  @Override
  public boolean write(byte[] bytes, int length) {
    for (int from = 0; from < length; from += LARGEST_INPUT) {
      var part = Arrays.copyOfRange(bytes, from, Math.min(length, from + LARGEST_INPUT));
      if (!send(Json.object().put("input", part))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void endInput() {
    send(Json.object().put("last", true));
  }

  @Override
  public void resize(TerminalSize size) {
    var body = Json.object();
    body.putObject("terminal").put("columns", size.columns()).put("rows", size.rows());
    send(body);
  }

  /** Again while the command takes none. False when it has ended. */
  private synchronized boolean send(ObjectNode body) {
    try {
      while (!bridge.postOnce(inputs, body).path("taken").asBoolean()) {
        // The bridge has waited already.
      }
      return true;
    } catch (TenantError e) {
      if (e.code() != ErrorCode.NOT_FOUND) {
        put(new ExecEvent.Lost("its input was cut off: " + e.getMessage()));
      }
      return false;
    }
  }

  /** The bridge ends the command when nobody listens. */
  @Override
  public void close() {
    reader.interrupt();
    stream.close();
  }
}
