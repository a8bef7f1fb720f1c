package network.mandala.scheduler.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quicktheories.QuickTheory.qt;
import static org.quicktheories.generators.SourceDSL.integers;
import static org.quicktheories.generators.SourceDSL.lists;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import network.mandala.scheduler.job.QueuedJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FairQueueTest {

  private final FairQueue queue = new FairQueue();

  @ParameterizedTest
  @CsvSource({
    // priority and second of the first job, of the second, who goes first
    "0, 0,    0, 0,    first",
    "0, 0,    0, 1,    first",
    "0, 0,    1, 29,   second",
    "0, 0,    1, 30,   first",
    "0, 0,    1, 31,   first",
    "-100, 0, 100, 5999, second",
    "-100, 0, 100, 6001, first",
  })
  void aJobRisesByOnePriorityEvery30Seconds(
      int priority, int second, int otherPriority, int otherSecond, String winner) {
    queue.put(AJob.of("a", "first", 2, priority, second));
    queue.put(AJob.of("a", "second", 2, otherPriority, otherSecond));

    assertThat(next("r")).isEqualTo("a/" + winner);
  }

  @Test
  void aSkippedJobKeepsItsPosition() {
    queue.put(AJob.of("a", "large", 2, 0, 0, "large"));
    queue.put(AJob.of("a", "tiny", 2, 0, 1));
    queue.put(AJob.of("b", "tiny", 2, 0, 2));

    assertThat(next("r")).isEqualTo("a/tiny");
    assertThat(queue.next("r", "tiny", job -> job.project().equals("c"))).isEmpty();
    assertThat(next("r")).isEqualTo("b/tiny");
    assertThat(queue.next("other", "large", job -> true)).map(QueuedJob::uid).hasValue("a/large");
    assertThat(queue.size()).isZero();
  }

  @Test
  void aChangedPriorityMovesAJobAndNothingElseDoes() {
    queue.put(AJob.of("a", "one", 2, 0, 0));
    queue.put(AJob.of("a", "two", 2, 0, 0));
    queue.put(AJob.of("a", "three", 2, 0, 0));

    queue.put(AJob.of("a", "one", 2, 0, 0));
    queue.put(AJob.of("a", "three", 2, 5, 0));

    assertThat(List.of(next("r"), next("r"), next("r")))
        .containsExactly("a/three", "a/one", "a/two");
  }

  @Test
  void aJobKnowsAboutHowManyGoFirst() {
    for (int i = 0; i < 10; i++) {
      queue.put(AJob.of("many", "job" + i, 2, 0, i));
    }
    queue.put(AJob.of("few", "only", 2, 0, 100));

    assertThat(queue.ahead("few/only")).isEqualTo(1);
    assertThat(queue.ahead("many/job4")).isEqualTo(5);
  }

  /** At every moment, whatever the weights, and however many jobs each has. */
  @Test
  void noProjectIsAWholeJobAwayFromItsShare() {
    qt().withExamples(100)
        .forAll(lists().of(integers().between(1, 8)).ofSizeBetween(1, 12))
        .checkAssert(
            weights -> {
              var queue = new FairQueue();
              double sum = weights.stream().mapToInt(Integer::intValue).sum();
              int slots = 60;
              for (int project = 0; project < weights.size(); project++) {
                for (int job = 0; job <= slots; job++) {
                  queue.put(AJob.of("p" + project, "j" + job, weights.get(project), 0, job));
                }
              }
              var served = new HashMap<String, Integer>();
              for (int slot = 1; slot <= slots; slot++) {
                served.merge(
                    queue.next("r", "tiny", job -> true).orElseThrow().project(), 1, Integer::sum);
                for (int project = 0; project < weights.size(); project++) {
                  double due = slot * weights.get(project) / sum;
                  assertThat(served.getOrDefault("p" + project, 0) - due)
                      .as("project %d of %s after %d", project, weights, slot)
                      .isBetween(-1.0, 1.0);
                }
              }
            });
  }

  /** Others of the highest priority come all the time, faster than they can be served. */
  @Test
  void noJobStarves() {
    qt().withExamples(10)
        .forAll(integers().between(90, 100), integers().between(1, 3))
        .checkAssert(
            (priority, perSecond) -> {
              var queue = new FairQueue();
              queue.put(AJob.of("a", "patient", 1, priority, 0));
              int second = 0;
              String served = "";
              for (int number = 0; !served.equals("a/patient"); second++) {
                for (int i = 0; i < perSecond; i++) {
                  queue.put(AJob.of("a", "urgent" + number, 8, 100, second));
                  queue.put(AJob.of("b", "urgent" + number++, 8, 100, second));
                }
                served = queue.next("r", "tiny", job -> true).orElseThrow().uid();
                assertThat(second).isLessThan(2_000 * perSecond);
              }
            });
  }

  /** Who comes late is served at once, and who was away saves nothing up. */
  @Test
  void aLateProjectGetsItsShareFromThenOn() {
    for (int i = 0; i < 100; i++) {
      queue.put(AJob.of("early", "job" + i, 2, 0, i));
    }
    for (int i = 0; i < 50; i++) {
      next("r");
    }
    for (int i = 0; i < 20; i++) {
      queue.put(AJob.of("late", "job" + i, 2, 0, 100 + i));
    }
    var projects = new ArrayList<String>();
    for (int i = 0; i < 20; i++) {
      projects.add(queue.next("r", "tiny", job -> true).orElseThrow().project());
    }
    assertThat(projects.subList(0, 2)).contains("late");
    assertThat(projects.stream().filter("late"::equals)).hasSizeBetween(10, 11);
  }

  /** 200 a second are wanted; what is asserted has room for a machine that is busy. */
  @Test
  void tenThousandJobsOfAHundredProjectsAreGivenAwayInNoTime() {
    for (int i = 0; i < 10_000; i++) {
      queue.put(AJob.of("p" + i % 100, "job" + i, 2, i % 7, i));
    }
    long started = System.nanoTime();
    var served = new HashMap<String, Integer>();
    for (int i = 0; i < 10_000; i++) {
      served.merge(queue.next("r", "tiny", job -> true).orElseThrow().project(), 1, Integer::sum);
      if (i % 100 == 99) {
        assertThat(served.values()).containsOnly((i + 1) / 100);
      }
    }
    assertThat(10_000 * 1e9 / (System.nanoTime() - started)).isGreaterThan(1_000);
  }

  private String next(String runner) {
    return queue.next(runner, "tiny", job -> true).orElseThrow().uid();
  }
}
