package network.mandala.market.policy;

import static network.mandala.market.policy.ARequest.CUSTOMER;
import static network.mandala.market.policy.ARequest.STRANGER;
import static network.mandala.market.policy.ARunner.PRICED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobState;
import network.mandala.p2p.PeerId;
import network.mandala.scheduler.job.RunnerCandidate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PolicyTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private long minPrice = 1;
  private Set<String> models = Set.of();
  private String postpaidProject = "network";
  private List<RunnerCandidate> runners = List.of(ARunner.shared(PRICED));
  private Map<String, Long> balances = Map.of("acme", 10_000L, "network", 10_000L);
  private final List<StoredJob> jobs = new ArrayList<>();

  static Stream<Arguments> offers() {
    var late = NOW.plusSeconds(3601);
    return Stream.of(
        argumentSet("a stranger", offer(), "network postpaid 52"),
        argumentSet("a known payer", offer().by(CUSTOMER), "acme prepaid 52"),
        argumentSet("known, unsigned", offer().by(CUSTOMER).unsigned(), "network postpaid 52"),
        argumentSet("known, no expiry", offer().by(CUSTOMER).deadline(null), "network postpaid 52"),
        argumentSet("known, valid too long", offer().by(CUSTOMER).deadline(late), "INVALID_JOB"),
        argumentSet("a stranger, valid long", offer().deadline(late), "network postpaid 52"),
        argumentSet("expired", offer().deadline(NOW), "INVALID_JOB"),
        argumentSet("just enough reward", offer().reward(52), "network postpaid 52"),
        argumentSet("too little reward", offer().reward(51), "PRICE_TOO_LOW"),
        argumentSet("another model", offer().model("large"), "UNKNOWN_MODEL"),
        argumentSet("the largest prompt", offer().size(984, 100), "network postpaid 150"),
        argumentSet("a larger prompt", offer().size(985, 100), "INVALID_JOB"),
        argumentSet("no tokens", offer().size(4, 0), "INVALID_JOB"),
        argumentSet("too many tokens", offer().size(4, 4097), "REQUIREMENTS_NOT_MET"),
        argumentSet("enough memory", offer().needing(0, 2, null), "network postpaid 52"),
        argumentSet("too much memory", offer().needing(0, 3, null), "REQUIREMENTS_NOT_MET"),
        argumentSet("negative memory", offer().needing(0, -1, null), "INVALID_JOB"),
        argumentSet("a GPU", offer().needing(0, 0, "nvidia"), "REQUIREMENTS_NOT_MET"),
        argumentSet("256 windows", offer().size(4, 256).session("s", 1), "network postpaid 130"),
        argumentSet("257 windows", offer().size(4, 257).session("s", 1), "INVALID_JOB"),
        argumentSet("a session without ID", offer().session("", 10), "INVALID_JOB"),
        argumentSet(
            "too many policies", offer().policyRefs(Collections.nCopies(21, "p")), "INVALID_JOB"));
  }

  @ParameterizedTest
  @MethodSource("offers")
  void takesOrRefusesAnOffer(ARequest offer, String expected) {
    assertThat(decide(offer)).isEqualTo(expected);
  }

  @Test
  void withoutAPostpaidProjectOnlySignedOffersOfKnownPayersAreTaken() {
    postpaidProject = "";

    assertThat(decide(offer())).isEqualTo("UNKNOWN_PAYER");
    assertThat(decide(offer().by(CUSTOMER).unsigned())).isEqualTo("UNKNOWN_PAYER");
    assertThat(decide(offer().by(CUSTOMER))).isEqualTo("acme prepaid 52");
  }

  @ParameterizedTest
  @CsvSource({
    "100, 99, PRICE_TOO_LOW",
    "100, 100, network postpaid 100",
    "0, 52, network postpaid 52"
  })
  void noClaimIsBelowTheFloor(long floor, long reward, String expected) {
    minPrice = floor;

    assertThat(decide(offer().reward(reward))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          models | 1 | pricing: {payment: none}                         | network postpaid 1
          models | 1 | pricing: {unit: second, inputMillisatoshis: 100} | network postpaid 12
          models | 1 | pricing: {payment: receipt}                      | UNKNOWN_MODEL
          models | 1 | suspend: true                                    | UNKNOWN_MODEL
          models | 1 | jobTypes: [EMBEDDING]                            | UNKNOWN_MODEL
          models | 0 | suspend: false                                   | UNKNOWN_MODEL
          acme   | 1 | suspend: false                                   | UNKNOWN_MODEL
          """)
  void onlyReadySharedRunnersAreSold(String project, int pods, String spec, String expected) {
    runners = List.of(ARunner.of(project, "tiny", spec, pods));

    assertThat(decide(offer())).isEqualTo(expected);
  }

  @Test
  void thePriceCoversEveryRunnerThatCouldGetTheJob() {
    runners =
        List.of(
            ARunner.shared(PRICED),
            ARunner.shared("pricing: {outputMillisatoshis: 2000}, resources: {gpu: 1}"),
            ARunner.shared("pricing: {outputMillisatoshis: 9000}, limits: {maxTokens: 99}"));

    assertThat(decide(offer())).isEqualTo("network postpaid 200");
    assertThat(decide(offer().needing(0, 0, "nvidia"))).isEqualTo("network postpaid 200");
  }

  @Test
  void aJobIsRefusedIfThePayersOwnRunnerCouldGetIt() {
    runners = List.of(ARunner.shared(PRICED), ARunner.of("acme", "tiny", PRICED, 0));

    assertThat(decide(offer().by(CUSTOMER))).isEqualTo("UNKNOWN_MODEL");
    assertThat(decide(offer())).isEqualTo("network postpaid 52");
  }

  @Test
  void onlyListedModelsAreSold() {
    models = Set.of("large");

    assertThat(decide(offer())).isEqualTo("UNKNOWN_MODEL");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 0, network postpaid 52",
    "2, 0, 0, QUEUE_FULL",
    "1, 2, 0, QUEUE_FULL",
    "0, 0, 4, network postpaid 52",
    "1, 0, 4, OVERLOADED"
  })
  void jobsAreLimitedInAllPerPayerAndInStorage(int own, int others, int finished, String expected) {
    jobs.addAll(Collections.nCopies(own, new StoredJob(STRANGER, "network", JobState.RUNNING, 1)));
    jobs.addAll(Collections.nCopies(others, new StoredJob(CUSTOMER, "acme", JobState.PENDING, 1)));
    jobs.addAll(
        Collections.nCopies(finished, new StoredJob(STRANGER, "network", JobState.COMPLETED, 1)));

    assertThat(decide(offer())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "104, PENDING, acme prepaid 52",
    "103, PENDING, INSUFFICIENT_FUNDS",
    "52, RUNNING, acme prepaid 52",
    "51, COMPLETED, INSUFFICIENT_FUNDS"
  })
  void theBalanceMustCoverTheJobAndThoseThatWait(long balance, JobState other, String expected) {
    balances = Map.of("acme", balance, "network", 10_000L);
    jobs.add(new StoredJob(CUSTOMER, "acme", other, 52));

    assertThat(decide(offer().by(CUSTOMER))).isEqualTo(expected);
  }

  @Test
  void strangersLeaveHalfOfTheQueueToKnownPayers() {
    var another = new PeerId("1".repeat(32));
    jobs.addAll(Collections.nCopies(2, new StoredJob(another, "network", JobState.PENDING, 1)));

    assertThat(decide(offer())).isEqualTo("QUEUE_FULL");
    assertThat(decide(offer().by(CUSTOMER))).isEqualTo("acme prepaid 52");
  }

  @Test
  void aMissingOrSuspendedProjectPaysForNothing() {
    balances = Map.of();

    assertThat(decide(offer())).isEqualTo("INSUFFICIENT_FUNDS");
  }

  private static ARequest offer() {
    return ARequest.at(NOW);
  }

  private String decide(ARequest offer) {
    var policy =
        new Policy(
            minPrice,
            models,
            Map.of(CUSTOMER, "acme"),
            postpaidProject,
            new Policy.Limits(3, 2, 5, 984));
    try {
      var accepted = policy.decide(offer.build(), new Observed(runners, balances, jobs), NOW);
      var quote = accepted.quote();
      return "%s %s %d".formatted(accepted.project(), quote.terms().word(), quote.satoshis());
    } catch (JobRefused refusal) {
      assertThat(refusal.getMessage()).doesNotContain("acme", "mandala-project");
      return refusal.reason().name();
    }
  }
}
