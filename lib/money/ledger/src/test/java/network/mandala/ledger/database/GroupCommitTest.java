package network.mandala.ledger.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
  /** Both writers are held, so that all others gather. */
  @Test
  void whatComesMeanwhileIsWrittenTogetherAndEachHearsItsOwnAnswer() throws Exception {
    var open = new CountDownLatch(1);
    var sizes = new ConcurrentLinkedQueue<Integer>();
    Set<Integer> known = ConcurrentHashMap.newKeySet();
    Function<List<Integer>, List<Boolean>> work =
        some -> {
          awaitOpen(open);
          return some.stream().map(known::add).toList();
        };
    try (var together = GroupCommit.start("test", work, sizes::add);
        var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      var answers = new ArrayList<Future<Boolean>>();
      for (int i = 0; i < 200; i++) {
        int number = i / 2; // each comes twice
        answers.add(callers.submit(() -> together.write(number)));
      }
      open.countDown();

      int first = 0;
      for (var answer : answers) {
        first += answer.get() ? 1 : 0;
      }
      assertThat(first).isEqualTo(100);
      assertThat(sizes.stream().mapToInt(Integer::intValue).sum()).isEqualTo(200);
      assertThat(sizes).allSatisfy(size -> assertThat(size).isBetween(1, 256));
    }
  }

  @Test
  void afterAFailureThereIsANextBatch() {
    var failures = new ConcurrentLinkedQueue<RuntimeException>();
    failures.add(LedgerUnavailable.overloaded(null));
    failures.add(new IllegalStateException("as the test wants it"));
    Function<List<Integer>, List<Boolean>> work =
        some -> {
          var failure = failures.poll();
          if (failure != null) {
            throw failure;
          }
          return Collections.nCopies(some.size(), true);
        };
    try (var together = GroupCommit.start("test", work, size -> {})) {
      assertThatThrownBy(() -> together.write(1)).isInstanceOf(LedgerUnavailable.class);
      assertThatThrownBy(() -> together.write(1)).isInstanceOf(IllegalStateException.class);
      assertThat(together.write(1)).isTrue();
    }
  }

  private static void awaitOpen(CountDownLatch open) {
    try {
      open.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
