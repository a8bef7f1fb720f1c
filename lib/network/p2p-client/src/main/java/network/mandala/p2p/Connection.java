package network.mandala.p2p;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import network.mandala.http.Json;
import network.mandala.text.PlainText;

/**
 * The lines of JSON on the program's socket, as services/p2p/README.md describes them. Thread-safe.
 * Only its own threads touch the channel, because the interrupt of a caller would close it.
 */
final class Connection {
  private static final int MAX_QUEUED_LINES = 4096;

  private final SocketChannel socket;

  /** Only answers need a limit: each caller waits for its reply. */
  private final BlockingQueue<byte[]> outgoing = new LinkedBlockingQueue<>();

  private final Map<Long, CompletableFuture<JsonNode>> calls = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private volatile boolean open = true;

  Connection(SocketChannel socket) {
    this.socket = socket;
  }

  /** The program's refusal of a call. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;
    private final String code;

    Refused(String code, String message) {
      super(message);
      this.code = code;
    }

    String code() {
      return code;
    }
  }

  /**
   * @param notices gets each line that is no reply, in order, and must not block
   * @param ended runs once the socket has closed
   */
  void start(Consumer<JsonNode> notices, Runnable ended) {
    var writer = Thread.ofPlatform().daemon().name("p2p-writer").start(this::write);
    Thread.ofPlatform()
        .daemon()
        .name("p2p-reader")
        .start(
            () -> {
              try {
                read(notices);
              } finally {
                open = false;
                writer.interrupt();
                calls.values().forEach(call -> call.completeExceptionally(new IOException()));
                ended.run();
              }
            });
  }

  /**
   * For a call that waits for another peer.
   *
   * @throws UncheckedIOException if the program has ended or is silent
   */
  JsonNode call(ObjectNode call, Duration timeout) throws Refused, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    try {
      return result(send(call, timeout).get());
    } catch (ExecutionException e) {
      throw failure(e.getCause(), timeout);
    }
  }

  /** For a call that the program answers at once. An interrupt stays set for the caller. */
  JsonNode callUninterruptibly(ObjectNode call, Duration timeout) throws Refused {
    try {
      return result(send(call, timeout).join());
    } catch (CompletionException e) {
      throw failure(e.getCause(), timeout);
    }
  }

  private CompletableFuture<JsonNode> send(ObjectNode call, Duration timeout) {
    long id = lastId.incrementAndGet();
    var reply = new CompletableFuture<JsonNode>();
    calls.put(id, reply);
    if (open) {
      outgoing.add(Json.bytes(call.put("id", id)));
    } else {
      reply.completeExceptionally(new IOException());
    }
    return reply
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> calls.remove(id));
  }

  private static JsonNode result(JsonNode reply) throws Refused {
    if (reply.has("code")) {
      throw new Refused(
          reply.get("code").asText(), PlainText.excerpt(reply.path("error").asText()));
    }
    return reply.path("result");
  }

  /** Never blocks. An answer that finds no room is dropped, and the program's question expires. */
  void answer(ObjectNode answer) {
    if (outgoing.size() < MAX_QUEUED_LINES) {
      outgoing.add(Json.bytes(answer));
    }
  }

  private static UncheckedIOException failure(Throwable cause, Duration timeout) {
    var message =
        cause instanceof TimeoutException
            ? "p2p did not answer within " + timeout.toSeconds() + " s."
            : "p2p has ended.";
    return new UncheckedIOException(message, new IOException(message));
  }

  private void read(Consumer<JsonNode> notices) {
    try (var lines = new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8))) {
      for (var text = lines.readLine(); text != null; text = lines.readLine()) {
        var line = Json.PLAIN.readTree(text);
        if (!line.path("type").asText().equals("reply")) {
          notices.accept(line);
        } else if (calls.get(line.path("id").asLong())
            instanceof CompletableFuture<JsonNode> call) {
          call.complete(line);
        }
      }
    } catch (IOException _) {
      // The process's exit status tells why.
    }
  }

  private void write() {
    var out = new BufferedOutputStream(Channels.newOutputStream(socket));
    try {
      while (open) {
        out.write(outgoing.take());
        out.write('\n');
        if (outgoing.isEmpty()) {
          out.flush();
        }
      }
    } catch (IOException | InterruptedException _) {
      // The reader reports the end.
    }
  }
}
