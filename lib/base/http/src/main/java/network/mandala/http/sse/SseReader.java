package network.mandala.http.sse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import network.mandala.http.Json;

/** Reads server-sent events from an untrusted stream, with bounded memory. Not thread-safe. */
public final class SseReader {
  private final InputStream in;
  private final int maxEventBytes;
  private String lastId = "";

  /**
   * @param id the last one that the stream has set; empty if none
   * @param name {@code message} if the event has none
   */
  public record Event(String id, String name, String data) {
    /** Parses the data. The exception does not quote it, because it may be confidential. */
    public JsonNode json() throws IOException {
      try {
        return Json.PLAIN.readTree(data);
      } catch (JsonProcessingException e) {
        throw new IOException("the event's data is not JSON");
      }
    }

    /** Whether this is the end marker of an OpenAI-compatible stream. */
    public boolean isDone() {
      return data.strip().equals("[DONE]");
    }
  }

  public SseReader(InputStream in, int maxEventBytes) {
    this.in = new BufferedInputStream(in);
    this.maxEventBytes = maxEventBytes;
  }

  /**
   * Returns the next event, or null at the end. The last event needs no blank line after it.
   *
   * @throws IOException also if the event is too large
   */
  public Event next() throws IOException {
    var name = "message";
    var data = new ByteArrayOutputStream();
    for (var line = line(0); line != null; line = line(data.size())) {
      if (line.isEmpty()) {
        if (data.size() > 0) {
          break;
        }
        name = "message";
      }
      var field = line.split(":", 2);
      var value = field.length == 1 ? "" : field[1].substring(field[1].startsWith(" ") ? 1 : 0);
      switch (field[0]) {
        case "id" -> lastId = value;
        case "event" -> name = value;
        case "data" -> data.writeBytes((value + "\n").getBytes(StandardCharsets.UTF_8));
        default -> {} // Comments and other fields are ignored.
      }
    }
    var text = data.toString(StandardCharsets.UTF_8);
    return text.isEmpty() ? null : new Event(lastId, name, text.substring(0, text.length() - 1));
  }

  private String line(int usedBytes) throws IOException {
    int c = in.read();
    if (c < 0) {
      return null;
    }
    var line = new ByteArrayOutputStream();
    for (; c >= 0 && c != '\n'; c = in.read()) {
      if (usedBytes + line.size() >= maxEventBytes) {
        throw new IOException("an event exceeds " + maxEventBytes + " bytes");
      }
      if (c != '\r') {
        line.write(c);
      }
    }
    return line.toString(StandardCharsets.UTF_8);
  }
}
