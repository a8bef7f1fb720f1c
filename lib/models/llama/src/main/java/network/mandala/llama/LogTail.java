package network.mandala.llama;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The last log lines of llama-server. Once it serves, only lines about a crash are kept, because
 * others could quote a prompt.
 */
final class LogTail {
  private static final int LINES = 5;
  private static final int MAX_LENGTH = 300;

  private final Deque<String> last = new ArrayDeque<>();
  private final CountDownLatch ended = new CountDownLatch(1);
  private boolean redacting;

  static LogTail of(Process process) {
    var output = new LogTail();
    Thread.ofVirtual().name("llama-output").start(() -> output.follow(process.inputReader()));
    return output;
  }

  private void follow(BufferedReader lines) {
    try (lines) {
      for (var line = lines.readLine(); line != null; line = lines.readLine()) {
        add(line);
      }
    } catch (IOException e) {
      // The process has exited.
    }
    ended.countDown();
  }

  /** A process can exit before its last lines were read. */
  String finalText() throws InterruptedException {
    var _ = ended.await(1, TimeUnit.SECONDS);
    return text();
  }

  private synchronized void add(String line) {
    if (line.isBlank() || (redacting && !line.contains("GGML_ASSERT"))) {
      return;
    }
    last.add(line.substring(0, Math.min(MAX_LENGTH, line.length())).strip());
    if (last.size() > LINES) {
      last.remove();
    }
  }

  synchronized void startRedacting() {
    redacting = true;
    last.clear();
  }

  private synchronized String text() {
    return last.stream().collect(Collectors.joining("; "));
  }
}
