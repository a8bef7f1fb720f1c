package network.mandala.operator.runner;

import static network.mandala.operator.runner.ARunner.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.runner.Runner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A runner is written as its name, its phase, and what differs from {@link #USUAL}. */
class GpuTurnsTest {
  /**
   * Times are seconds ago. "pod" is when it was created, "placed" when it got a node, and "ends"
   * its deadline. "waits" is when a pod without a node was created.
   */
  private static final Map<String, String> USUAL =
      Map.of(
          "project", "demo", "since", "5", "used", "0", "gpu", "1", "memory", "null", "timeout",
          "120s", "reason", "Loading");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nobody waits            | a Awake since=900 pod=905; w Asleep                                  | ''
          an idle one yields      | a Awake since=900 pod=905 used=800; w Pending                        | a
          so does a busy one      | a Awake since=30 pod=35; w Pending                                   | a
          not during its turn     | a Awake since=29 pod=35; w Pending                                   | ''
          a slow start, long turn | a Awake since=99 pod=199; w Pending                                  | ''
          which ends too          | a Awake since=100 pod=200; w Pending                                 | a
          the least recently used | a Awake since=90 pod=95; b Awake since=90 pod=95 used=9; w Pending   | b
          one is enough           | a Awake since=90 pod=95; b Queued pod=95 ends=-60; w Pending         | ''
          also just after its end | a Awake since=90 pod=95; b Asleep since=4; w Pending                 | ''
          a lost pod frees none   | a Awake since=90 pod=95; b Asleep since=90 pod=95 ends=1; w Pending  | a
          not while it loads      | a Starting since=900 pod=900; w Pending                              | ''
          but while it fails      | a Starting since=30 pod=30 reason=CrashLooping; w Pending            | a
          no long call is cut     | a Awake since=900 pod=905 timeout=1h; w Pending                      | ''
          unless there is none    | a Awake since=900 pod=905 timeout=1h used=21; w Pending              | a
          too few GPUs            | a Awake since=900 pod=905; w Pending gpu=2                           | ''
          too little memory       | a Awake since=900 pod=905 memory=24Gi; w Pending memory=80Gi         | ''
          another project's node  | a Awake since=900 pod=905 project=b; w Pending                       | a
          nodes that it cannot use| a Awake since=900 pod=905 project=b; w Pending nodes=own             | ''
          another project's quota | a Awake since=900 pod=905 project=b; w Queued                        | ''
          the same quota          | a Awake since=900 pod=905; w Queued gpu=2                            | a
          """)
  void oneRunnerYieldsForOneThatWaits(String situation, String runners, String yielders) {
    assertThat(yielders(runners)).as(situation).isEqualTo(yielders);
  }

  /** The pod of w has waited for 800 seconds, and b has had its turn all along. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a may never have had a GPU | a Asleep since=60                     | since=800 used=800 | b
          a has its GPU back         | a Awake since=690 pod=695             | since=800 used=800 | ''
          and the phase of w is new  | a Awake since=690 pod=695             | since=5 used=800   | ''
          an earlier waiter came last| a Starting pod=20; c Starting pod=801 placed=9 | since=800 | b
          a is on other nodes        | a Starting pod=700 nodes=own          | since=800 used=800 | b
          w is called too soon       | a Starting pod=600                    | since=800          | ''
          w is called ten minutes on | a Starting pod=601                    | since=800          | b
          which was in vain too      | a Starting pod=700; c Starting pod=60 | since=800          | ''
          """)
  void nobodyYieldsForAPodThatANewerOneHasOvertaken(
      String situation, String others, String waiter, String yielders) {
    var runners = "%s; b Awake since=900 pod=905 project=b used=9; w Pending waits=800 %s";

    assertThat(yielders(runners.formatted(others, waiter))).as(situation).isEqualTo(yielders);
  }

  @ParameterizedTest
  @CsvSource({"pod=905, true", "pod=19, true", "pod=20, false"})
  void aPodThatWasPassedOverNoLongerCountsAsWaitingForItsTurn(String holder, boolean waits) {
    var turns = turns("w Pending waits=800; a Awake " + holder);

    assertThat(turns.offersNodeTo(turns.members().getFirst().runner(), NOW)).isEqualTo(waits);
  }

  private static String yielders(String runners) {
    var turns = turns(runners);
    return turns.members().stream()
        .map(GpuTurns.Member::runner)
        .filter(runner -> turns.mustYield(runner, quotaOfTwo(0), NOW))
        .map(runner -> runner.getMetadata().getName())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          there is room            | 1 | tiny Asleep; a Awake pod=9            | false
          there is none            | 0 | tiny Asleep; a Awake pod=9            | true
          nobody could make room   | 0 | tiny Asleep; a Awake pod=9 project=b  | false
          an ended pod still counts| 0 | tiny Queued; a Asleep                 | true
          also after a long call   | 0 | tiny Queued; a Asleep since=139       | true
          or if it is called again | 0 | tiny Queued since=9; a Queued         | true
          a refusal stays visible  | 0 | tiny Starting; a Queued since=6       | false
          until another has a GPU  | 0 | tiny Starting; a Awake pod=9          | true
          a sleeper frees nothing  | 0 | tiny Queued; a Asleep since=140       | false
          nor does a refused one   | 1 | tiny Queued; a Starting reason=QuotaExceeded | false
          its own pod still ends   | 1 | tiny Asleep pod=9 ends=-60            | true
          another came first       | 1 | tiny Queued; a Queued since=6         | true
          it came first            | 1 | tiny Queued; a Queued since=4         | false
          there is room for both   | 2 | tiny Queued; a Queued since=6         | false
          another is about to start| 1 | tiny Queued; a Starting               | true
          """)
  void theQuotaGoesToWhoCameFirst(String situation, int free, String runners, boolean queues) {
    var runner = ARunner.asking(ARunner.LLAMA + ", resources: {gpu: 1}").observed().runner();

    assertThat(turns(runners).mustQueue(runner, quotaOfTwo(free), NOW))
        .as(situation)
        .isEqualTo(queues);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an ended pod still counts | a Awake since=900 pod=905; w Queued                | false
          an agent has the other    | a Awake since=900 pod=905; w Queued since=20       | true
          the quota is too small    | a Awake since=900 pod=905 gpu=2; w Queued          | true
          """)
  void nobodyYieldsForAQuotaThatIsAboutToHaveRoom(
      String situation, String runners, boolean yields) {
    var turns = turns(runners);

    assertThat(turns.mustYield(turns.members().getFirst().runner(), quotaOfTwo(0), NOW))
        .as(situation)
        .isEqualTo(yields);
  }

  private static List<ResourceQuota> quotaOfTwo(int free) {
    var quota =
        "status: {hard: {requests.nvidia.com/gpu: '2'}, used: {requests.nvidia.com/gpu: '%d'}}";
    return List.of(Serialization.unmarshal(quota.formatted(2 - free), ResourceQuota.class));
  }

  private static GpuTurns turns(String runners) {
    return new GpuTurns(Stream.of(runners.split("; ", -1)).map(GpuTurnsTest::member).toList());
  }

  private static GpuTurns.Member member(String text) {
    var words = text.split(" ", -1);
    var given = new HashMap<>(USUAL);
    Stream.of(words).skip(2).map(it -> it.split("=", 2)).forEach(it -> given.put(it[0], it[1]));
    var runner =
        """
        metadata: {name: %s, uid: %1$s, namespace: mandala-project-%s}
        spec: {resources: {gpu: %s, gpuMemory: %s}, limits: {timeout: %s}, scaling: {sleep: {}}}
        status: {sleep: {phase: %s, since: %s}, conditions: [{type: Ready, reason: %s}]}
        """
            .formatted(
                words[0],
                given.get("project"),
                given.get("gpu"),
                given.get("memory"),
                given.get("timeout"),
                words[1],
                ago(given.get("since")),
                given.get("reason"));
    var pod =
        """
        metadata: {creationTimestamp: %s, deletionTimestamp: %s}
        status: {conditions: [{type: PodScheduled, lastTransitionTime: %s}]}
        """
            .formatted(ago(given.get("pod")), ago(given.get("ends")), ago(given.get("placed")));
    var waiting = "metadata: {creationTimestamp: %s}".formatted(ago(given.get("waits")));
    return new GpuTurns.Member(
        Serialization.unmarshal(runner, Runner.class),
        NOW.minusSeconds(Long.parseLong(given.get("used"))),
        given.containsKey("pod") ? List.of(Serialization.unmarshal(pod, Pod.class)) : List.of(),
        given.containsKey("waits")
            ? List.of(Serialization.unmarshal(waiting, Pod.class))
            : List.of(),
        given.containsKey("nodes") ? Map.of("pool", given.get("nodes")) : Map.of());
  }

  private static String ago(String seconds) {
    return seconds == null ? "null" : "'" + NOW.minusSeconds(Long.parseLong(seconds)) + "'";
  }
}
