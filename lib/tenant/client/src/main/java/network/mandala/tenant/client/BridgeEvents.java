package network.mandala.tenant.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import network.mandala.http.sse.SseReader;

/** Server-sent events with JSON data. They are not signed: request anything that matters again. */
public record BridgeEvents(InputStream stream) implements AutoCloseable {
  private static final int MAX_EVENT_BYTES = 64 << 20;

  public record Event(String id, String name, JsonNode data) {}

  /** Passes on events until the stream ends or fails. */
  public void forEach(Consumer<Event> consumer) {
    var events = new SseReader(stream, MAX_EVENT_BYTES);
    try {
      for (var event = events.next(); event != null; event = events.next()) {
        consumer.accept(new Event(event.id(), event.name(), event.json()));
      }
    } catch (IOException ended) {
      // Callers check the final state either way.
    }
  }

  @Override
  public void close() {
    try {
      stream.close();
    } catch (IOException e) {
      // Nothing more is read from it.
    }
  }
}
