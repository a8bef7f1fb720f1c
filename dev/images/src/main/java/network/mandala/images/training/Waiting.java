package network.mandala.images.training;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/** What trainings of processes have in common, which do not end by themselves. */
final class Waiting {

  private static final Duration BETWEEN = Duration.ofMillis(100);
  private static final Duration LONGEST_ANSWER = Duration.ofMinutes(2);

  private Waiting() {}

  /**
   * Returns when the program has done what it should, has ended, or takes too long. The last two
   * are told: what the program did not do is not in its cache.
   *
   * @param what should be seen, in words
   */
  static void await(
      String program, Process process, Duration longest, String what, BooleanSupplier seen)
      throws InterruptedException {
    long end = System.nanoTime() + longest.toNanos();
    boolean done = seen.getAsBoolean();
    while (!done && process.isAlive() && System.nanoTime() < end) {
      Thread.sleep(BETWEEN);
      done = seen.getAsBoolean();
    }
    if (!done) {
      System.err.printf(
          "%s: the training saw no %s, so that its class cache is incomplete%n", program, what);
    }
  }

  /** False while the program has not started. */
  static boolean showsMetric(int port, String metric) {
    var metrics = URI.create("http://127.0.0.1:%d/metrics".formatted(port));
    try (var in = metrics.toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).contains(metric);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns the whole answer, or nothing if the program has not started yet.
   *
   * @param request its method and path
   */
  static String ask(int port, String request, String headers, String body) {
    var text =
        "%s HTTP/1.1\r\n%s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
            .formatted(request, headers, body.length(), body);
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      socket.setSoTimeout((int) LONGEST_ANSWER.toMillis());
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      return "";
    }
  }

  /** A port where nobody listens at the moment, below those that outgoing connections get. */
  static int freePort() throws IOException {
    for (int attempt = 1; ; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(20_000, 30_000);
      try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return port;
      } catch (BindException e) {
        if (attempt == 100) {
          throw e;
        }
      }
    }
  }
}
