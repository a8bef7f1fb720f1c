package network.mandala.activator.edge;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.activator.WireHead;
import network.mandala.proxy.Endpoint;

/** A program behind the edge, which does with each connection what its test says. */
final class Instance implements AutoCloseable {

  private final ServerSocket server;
  private final Thread acceptor;
  private final List<WireHead> asked = new CopyOnWriteArrayList<>();

  /** After the head of the request was read; the connection is closed afterwards. */
  interface Behaviour {
    void answer(WireHead request, Socket connection) throws IOException, InterruptedException;
  }

  Instance(Behaviour behaviour) {
    try {
      server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    acceptor = Thread.ofVirtual().start(() -> accept(behaviour));
  }

  /** One that gives the same answer to everybody. */
  static Instance answering(String answer) {
    return new Instance((_, connection) -> write(connection, answer));
  }

  static Instance saying(String body) {
    return answering(ok(body));
  }

  static String ok(String body) {
    return "HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
  }

  static void write(Socket connection, String text) throws IOException {
    connection.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private void accept(Behaviour behaviour) {
    while (!server.isClosed()) {
      try {
        var connection = server.accept();
        Thread.ofVirtual().start(() -> serve(behaviour, connection));
      } catch (IOException e) {
        // The test is over.
      }
    }
  }

  private void serve(Behaviour behaviour, Socket connection) {
    try (connection) {
      var head = WireHead.read(connection.getInputStream());
      asked.add(head);
      behaviour.answer(head, connection);
    } catch (IOException e) {
      // The other side has left.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The requests so far. */
  List<WireHead> asked() {
    return asked;
  }

  Endpoint address() {
    return new Endpoint(server.getInetAddress().getHostAddress(), server.getLocalPort());
  }

  @Override
  public void close() {
    try {
      server.close();
      // The port stays open until the thread has left accept().
      acceptor.join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
