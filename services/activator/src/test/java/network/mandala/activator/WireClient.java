package network.mandala.activator;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import network.mandala.proxy.HttpHead;

/** One connection that sends exactly the bytes that it is given. */
public final class WireClient implements AutoCloseable {
  final Socket socket;
  public final InputStream in;

  record Response(WireHead head, byte[] body) {
    int status() {
      return head.status();
    }

    String text() {
      return new String(body, StandardCharsets.UTF_8);
    }

    List<String> header(String name) {
      return head.fields().stream().filter(it -> it.is(name)).map(HttpHead.Field::value).toList();
    }
  }

  /** Returns all that the server sends before it closes the connection. */
  public static String exchange(int port, String request) {
    try (var client = new WireClient(port)) {
      return client.write(request).rest();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public WireClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(60_000);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /**
   * @param start such as {@code GET /}
   */
  WireClient send(String start, String... headers) throws IOException {
    var head = new StringBuilder(start + " HTTP/1.1\r\n");
    if (List.of(headers).stream().noneMatch(header -> header.startsWith("Host:"))) {
      head.append("Host: chat.example\r\n");
    }
    List.of(headers).forEach(header -> head.append(header).append("\r\n"));
    return write(head + "\r\n");
  }

  public WireClient write(String text) throws IOException {
    return write(text.getBytes(StandardCharsets.UTF_8));
  }

  WireClient write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
    return this;
  }

  public String rest() throws IOException {
    return new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }

  Response head() throws IOException {
    return new Response(WireHead.read(in), new byte[0]);
  }

  Response response() throws IOException {
    var head = head().head();
    if (!head.has("transfer-encoding")) {
      return new Response(head, bytes(Integer.parseInt(head.value("content-length").orElse("0"))));
    }
    var body = new ByteArrayOutputStream();
    for (var chunk = chunk(); chunk.length > 0; chunk = chunk()) {
      body.write(chunk);
    }
    return new Response(head, body.toByteArray());
  }

  /** Fails if the last one is followed by trailers. */
  byte[] chunk() throws IOException {
    var chunk = bytes(Integer.parseInt(WireHead.line(in), 16));
    if (!WireHead.line(in).isEmpty()) {
      throw new IOException("a chunk goes on after its length");
    }
    return chunk;
  }

  private byte[] bytes(int count) throws IOException {
    var bytes = in.readNBytes(count);
    if (bytes.length < count) {
      throw new EOFException("%d of %d bytes".formatted(bytes.length, count));
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
