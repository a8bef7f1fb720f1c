package network.mandala.proxy;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A one-line text response from the proxy itself.
 *
 * @param status code and words, as in a status line
 * @param fields header lines that it has besides
 */
public record ErrorResponse(String status, List<HttpHead.Field> fields, String text) {

  private static final Duration TO_LEAVE = Duration.ofSeconds(2);
  private static final int MAX_READ_AFTERWARDS = 1 << 20;

  public static ErrorResponse of(String status, String text) {
    return new ErrorResponse(status, List.of(), text);
  }

  public ErrorResponse with(String name, String value) {
    var more = new ArrayList<>(fields);
    more.add(new HttpHead.Field(name, value));
    return new ErrorResponse(status, List.copyOf(more), text);
  }

  public int code() {
    return Integer.parseInt(status.substring(0, 3));
  }

  /** To a client whose request could be read so far that its method is known. */
  public void send(Socket downstream, HttpHead request) {
    send(downstream, bytes(request));
  }

  /** To a client whose request could not be read. */
  public void send(Socket downstream) {
    send(downstream, bytes(true));
  }

  byte[] bytes(HttpHead request) {
    return bytes(!request.start().startsWith("HEAD "));
  }

  private byte[] bytes(boolean withBody) {
    var body = text + "\n";
    var head = new StringBuilder("HTTP/1.1 ").append(status).append("\r\n");
    fields.forEach(
        field -> head.append(field.name()).append(": ").append(field.value()).append("\r\n"));
    head.append("Content-Type: text/plain; charset=utf-8\r\nContent-Length: ")
        .append(body.getBytes(StandardCharsets.UTF_8).length)
        .append("\r\nX-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n");
    return (withBody ? head + body : head.toString()).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Sends a response, then briefly drains the request. Closing with unread data would reset the
   * connection and lose the response.
   */
  public static void send(Socket downstream, byte[] answer) {
    try {
      downstream.setSoTimeout((int) TO_LEAVE.toMillis());
      downstream.getOutputStream().write(answer);
      downstream.shutdownOutput();
      downstream.getInputStream().readNBytes(MAX_READ_AFTERWARDS);
    } catch (IOException e) {
      // The response was sent; the rest does not matter.
    }
  }
}
