package network.mandala.proxy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Relays one request to a pod and its response back. Bodies and upgraded protocols pass unchanged.
 *
 * <p>Every response closes the connection. Otherwise the ingress controller would reuse it, and a
 * pod could receive a request for another agent.
 */
public final class Relay implements AutoCloseable {

  /** Idle timeout, in both directions. */
  public static final Duration LONGEST_SILENCE = Duration.ofHours(1);

  private static final Duration TO_LEAVE = Duration.ofSeconds(2);
  private static final int BUFFER = 16 * 1024;

  private final Socket downstream;
  private final Duration longestAnswer;
  private final AtomicLong uploaded = new AtomicLong();
  private volatile Socket pod;
  private volatile boolean clientLeft;
  private Thread upload;
  private boolean upgrade;

  /**
   * @param longestAnswer how long a pod may take to begin its answer, after the last byte that the
   *     client sent
   */
  public Relay(Socket downstream, Duration longestAnswer) {
    this.downstream = downstream;
    this.longestAnswer = longestAnswer;
  }

  public boolean clientLeft() {
    return clientLeft;
  }

  /**
   * Sends the request, and what the client goes on to send after it. May be called again with
   * another pod when this one did not answer, if the request has no body.
   *
   * @param to is closed with this
   * @return the head of the answer, after those that came before it (1xx) were passed on
   * @throws SocketTimeoutException when it does not begin in time
   */
  public HttpHead ask(Socket to, HttpHead request) throws IOException {
    if (pod != null) {
      end(pod);
    }
    pod = to;
    if (clientLeft) {
      throw new IOException("the client disconnected");
    }
    upgrade = request.asksForUpgrade();
    downstream.setSoTimeout((int) LONGEST_SILENCE.toMillis());
    var out = to.getOutputStream();
    out.write(upgrade ? request.upgrading() : request.closing());
    out.write(request.rest());
    if (upload == null) {
      upload = Thread.ofVirtual().name("upload").start(this::upload);
    }
    var answer = firstHead(to);
    while (answer.status() < 200 && answer.status() != 101) {
      downstream.getOutputStream().write(answer.unchanged());
      answer =
          HttpHead.read(answer.rest(), to.getInputStream())
              .orElseThrow(() -> new HttpHead.Malformed("no answer"));
    }
    if (answer.status() == 101 && !upgrade) {
      throw new HttpHead.Malformed("unrequested protocol upgrade");
    }
    return answer;
  }

  /** Waits for its first byte for longer while the client sends. */
  private HttpHead firstHead(Socket from) throws IOException {
    var in = from.getInputStream();
    from.setSoTimeout((int) longestAnswer.toMillis());
    while (true) {
      long before = uploaded.get();
      try {
        int first = in.read();
        if (first < 0) {
          throw new HttpHead.Malformed("no answer");
        }
        return HttpHead.read(new byte[] {(byte) first}, in)
            .orElseThrow(() -> new HttpHead.Malformed("no answer"));
      } catch (SocketTimeoutException e) {
        if (uploaded.get() == before) {
          throw e;
        }
      }
    }
  }

  /** Passes on the answer to its end. */
  public void answer(HttpHead answer) throws IOException, InterruptedException {
    pod.setSoTimeout((int) LONGEST_SILENCE.toMillis());
    var out = downstream.getOutputStream();
    out.write(answer.status() == 101 ? answer.upgrading() : answer.closing());
    out.write(answer.rest());
    pod.getInputStream().transferTo(out);
    letLeave();
  }

  /**
   * Waits for the client to close. Closing with unread data would reset the connection and lose the
   * response.
   */
  private void letLeave() throws IOException, InterruptedException {
    downstream.shutdownOutput();
    upload.join(TO_LEAVE);
  }

  /**
   * Sends the proxy's own response instead of the pod's.
   *
   * @param request what it answers
   */
  public void answer(ErrorResponse answer, HttpHead request) throws InterruptedException {
    if (upload == null) {
      answer.send(downstream, request);
      return;
    }
    try {
      downstream.getOutputStream().write(answer.bytes(request));
      letLeave();
    } catch (IOException e) {
      // The client has disconnected.
    }
  }

  /**
   * Copies the client's bytes and end of stream to the pod. What the pod refuses is drained, so
   * that its response arrives.
   */
  private void upload() {
    var buffer = new byte[BUFFER];
    try {
      var in = downstream.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        uploaded.addAndGet(count);
        try {
          pod.getOutputStream().write(buffer, 0, count);
        } catch (IOException e) {
          in.transferTo(OutputStream.nullOutputStream());
        }
      }
    } catch (IOException e) {
      // The client has left.
    } finally {
      clientLeft = true;
      end(pod);
    }
  }

  /** Ends both connections. */
  @Override
  public void close() throws InterruptedException {
    end(downstream);
    if (pod != null) {
      end(pod);
    }
    if (upload != null) {
      upload.join();
    }
  }

  private static void end(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // It is closed anyway.
    }
  }
}
