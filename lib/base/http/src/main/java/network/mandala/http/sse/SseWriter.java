package network.mandala.http.sse;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Writes server-sent events and flushes each one. Not thread-safe. */
public record SseWriter(OutputStream out) {
  public static final String CONTENT_TYPE = "text/event-stream";

  /**
   * @param name empty for an unnamed event
   */
  public void event(String name, String data) throws IOException {
    write(format(name, data));
  }

  /**
   * @param id a client that reconnects sends it back as {@code Last-Event-ID}
   */
  public void event(long id, String name, String data) throws IOException {
    write("id: " + id + "\n" + format(name, data));
  }

  /** Sets how long a client waits before it reconnects. */
  public void retry(int milliseconds) throws IOException {
    write("retry: " + milliseconds + "\n\n");
  }

  /** Writes a comment, which keeps the connection open and fails once the client is gone. */
  public void ping() throws IOException {
    write(":\n\n");
  }

  private static String format(String name, String data) {
    return (name.isEmpty() ? "" : "event: " + name + "\n")
        + data.lines().collect(Collectors.joining("\ndata: ", "data: ", "\n\n"));
  }

  private void write(String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }
}
