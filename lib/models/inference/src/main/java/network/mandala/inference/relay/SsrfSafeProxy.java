package network.mandala.inference.relay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.runtime.AddressRules;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loopback proxy for untrusted host names. It connects to exactly the address that it has
 * checked, which prevents DNS rebinding. TLS passes through unchanged.
 */
final class SsrfSafeProxy implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SsrfSafeProxy.class);
  private static final int MAX_HEAD_BYTES = 16 << 10;
  private static final int CHUNK = 16 << 10;
  private static final int MAX_AT_ONCE = 64;
  private static final String REFUSED = "HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n";
  private static final String UNREACHABLE = "HTTP/1.1 502 Bad Gateway\r\ncontent-length: 0\r\n\r\n";

  private final AddressRules rules;
  private final Duration connect;
  private final Duration silence;
  private final ServerSocket server;
  private final Semaphore free = new Semaphore(MAX_AT_ONCE);

  /**
   * @param silence the idle timeout of a connection
   */
  SsrfSafeProxy(AddressRules rules, Duration connect, Duration silence) throws IOException {
    this.rules = rules;
    this.connect = connect;
    this.silence = silence;
    this.server = new ServerSocket(0, MAX_AT_ONCE, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().name("public-way").start(this::accept);
  }

  ProxySelector proxy() {
    return ProxySelector.of(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort()));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        var client = server.accept();
        if (free.tryAcquire()) {
          Thread.ofVirtual().name("public-way-", 0).start(() -> serve(client));
        } else {
          client.close();
        }
      } catch (IOException e) {
        log.debug("The outbound proxy did not accept a connection: {}", e.getMessage());
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      client.setSoTimeout(Math.toIntExact(silence.toMillis()));
      var lines = head(client.getInputStream()).split("\r\n");
      var request = lines[0].split(" ");
      boolean tunnel = request[0].equals("CONNECT");
      var target = URI.create(tunnel ? "tunnel://" + request[1] : request[1]);
      try (var host = connect(target.getHost(), target.getPort() < 0 ? 80 : target.getPort())) {
        if (tunnel) {
          write(client.getOutputStream(), "HTTP/1.1 200 Connected\r\n\r\n");
        } else {
          write(host.getOutputStream(), forwarded(lines, request, target));
        }
        var back = Thread.ofVirtual().start(() -> pass(host, client));
        pass(client, host);
        back.join();
      } catch (Refused e) {
        write(client.getOutputStream(), REFUSED);
      } catch (IOException e) {
        write(client.getOutputStream(), UNREACHABLE);
      }
    } catch (IOException | IllegalArgumentException e) {
      log.debug("A proxied connection ended: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      free.release();
    }
  }

  /** Rewrites a plain HTTP request. The connection is not reused, as the next host may differ. */
  private static String forwarded(String[] lines, String[] request, URI target) {
    var path =
        target.getRawPath() + (target.getRawQuery() == null ? "" : "?" + target.getRawQuery());
    return Stream.concat(
            Stream.of(request[0] + " " + (path.isEmpty() ? "/" : path) + " HTTP/1.1"),
            Stream.of(lines)
                .skip(1)
                .filter(line -> !line.toLowerCase(java.util.Locale.ROOT).startsWith("connection:")))
        .collect(Collectors.joining("\r\n", "", "\r\nConnection: close\r\n\r\n"));
  }

  private Socket connect(String name, int port) throws IOException {
    if (name == null) {
      throw new IOException("no host");
    }
    var address = InetAddress.getByName(name.replaceAll("[\\[\\]]", ""));
    if (!rules.mayCall(address)) {
      log.warn(
          "Blocked {}, which resolves to a private address; add it to relays.privateAddresses to allow it",
          name);
      throw new Refused();
    }
    var socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(address, port), Math.toIntExact(connect.toMillis()));
      socket.setSoTimeout(Math.toIntExact(silence.toMillis()));
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private static String head(InputStream in) throws IOException {
    var head = new ByteArrayOutputStream();
    int last = 0;
    while (last != ('\r' << 24 | '\n' << 16 | '\r' << 8 | '\n')) {
      int next = in.read();
      if (next < 0 || head.size() == MAX_HEAD_BYTES) {
        throw new IOException("no request");
      }
      head.write(next);
      last = last << 8 | next;
    }
    return head.toString(StandardCharsets.ISO_8859_1);
  }

  /** Copies until either side closes, then closes both. */
  private static void pass(Socket from, Socket to) {
    try (from;
        to) {
      var in = from.getInputStream();
      var out = to.getOutputStream();
      var chunk = new byte[CHUNK];
      for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
        out.write(chunk, 0, n);
        out.flush();
      }
    } catch (IOException e) {
      log.trace("A connection ended", e);
    }
  }

  private static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
  }

  /** The address is not allowed. */
  private static final class Refused extends IOException {
    private static final long serialVersionUID = 1L;
  }
}
