package network.mandala.mesh.agent;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutTest {
  /** An instance is its revision and the seconds for which it has been healthy, or "-". */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          starts what is missing              | a | 2 | true  | a | 2 | true  | a5          | a | ''    | a1
          does nothing twice                  | a | 2 | true  | a | 2 | true  | a5 a-       | a | ''    | ''
          starts the new beside the old       | a | 2 | true  | b | 2 | true  | a5 a6       | a | ''    | b2
          waits for all to warm up            | a | 2 | true  | b | 2 | true  | a5 a6 b2 b1 | a | ''    | ''
          switches all at once                | a | 2 | true  | b | 2 | true  | a5 a6 b2 b3 | b | a6 a5 | ''
          restarts the old during an update   | a | 2 | true  | b | 2 | true  | a5 b- b-    | a | ''    | a1
          skips the warm-up if nothing serves | a | 2 | true  | b | 2 | true  | a- b0 b-    | b | a-    | ''
          drops an update that was overtaken  | a | 1 | true  | c | 1 | true  | a5 b1       | a | b1    | c1
          retires the youngest surplus        | a | 1 | true  | a | 1 | true  | a5 a6 a-    | a | a5 a- | ''
          stands in for another machine       | a | 1 | false | a | 1 | false | a5 a6 a-    | a | a-    | ''
          keeps the old until others serve    | a | 0 | false | b | 0 | false | a5          | a | ''    | ''
          stops at a share of none            | a | 0 | true  | b | 0 | true  | a5          | b | a5    | ''
          keeps a single old instance single  | a | 1 | true  | b | 3 | true  | a5          | a | ''    | b3
          restarts a single old instance      | a | 1 | true  | b | 2 | true  | b- b-       | a | ''    | a1
          leaves a stopped version stopped    | a | 0 | false | b | 2 | true  | b-          | a | ''    | b1
          skips the warm-up after a stop      | a | 0 | false | b | 2 | true  | b0 b-       | b | ''    | ''
          keeps an old instance that runs     | a | 0 | true  | b | 1 | true  | a5 b-       | a | ''    | ''
          warms up while another serves       | a | 0 | true  | b | 1 | false | b1          | a | ''    | ''
          adds instances without an update    | a | 1 | true  | a | 3 | true  | a5          | a | ''    | a2
          """)
  void decides(
      String behavior,
      String active,
      int activeShare,
      boolean othersServeActive,
      String wanted,
      int share,
      boolean othersServe,
      String instances,
      String next,
      String retire,
      String missing) {
    var seen = Stream.of(instances.split(" ")).map(RolloutTest::seen).toList();

    var rollout =
        Rollout.decide(
            revision(active),
            new Share(activeShare, othersServeActive),
            revision(wanted),
            new Share(share, othersServe),
            seen,
            Duration.ofSeconds(2));

    assertThat(rollout.active()).as(behavior).isEqualTo(revision(next));
    assertThat(String.join(" ", rollout.retire())).isEqualTo(retire);
    assertThat(
            rollout.missing().entrySet().stream()
                .map(it -> it.getKey().digest() + it.getValue())
                .collect(joining(" ")))
        .isEqualTo(missing);
  }

  private static Rollout.Seen seen(String name) {
    boolean isHealthy = !name.endsWith("-");
    var age = Duration.ofSeconds(isHealthy ? Long.parseLong(name.substring(1)) : 0);
    return new Rollout.Seen(name, revision(name.substring(0, 1)), isHealthy, age);
  }

  private static Revision revision(String digest) {
    return new Revision(digest, 0, 1000, 512, "");
  }
}
