package network.mandala.mesh;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Send one request after the other to each edge, and note the kinds of answers. */
final class Visitors implements AutoCloseable {
  private final Set<String> answers = ConcurrentHashMap.newKeySet();
  private final List<Thread> threads;
  private volatile boolean isClosed;

  Visitors(MeshProcess... edges) {
    threads =
        List.of(edges).stream().map(edge -> Thread.startVirtualThread(() -> visit(edge))).toList();
  }

  /** Such as "200 one". */
  Set<String> answers() {
    return answers;
  }

  private void visit(MeshProcess edge) {
    while (!isClosed) {
      try {
        var answer = edge.post("/probe/hello");
        answers.add(answer.statusCode() + " " + answer.body().replaceFirst(" \\d+$", ""));
      } catch (IOException | InterruptedException | RuntimeException e) {
        answers.add(e.toString());
      }
    }
  }

  @Override
  public void close() {
    isClosed = true;
    for (var thread : threads) {
      try {
        thread.join();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
