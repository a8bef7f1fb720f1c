package network.mandala.market.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.market.policy.ARequest;
import network.mandala.market.policy.Policy;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Terms;
import network.mandala.network.job.Usage;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The executor on a real API server. The test plays the operator, and a tenant who interferes. */
class ClusterExecutorIT {
  private static final Ed25519PrivateKey KEY = Ed25519PrivateKey.parse("09".repeat(32));
  private static final String PROMPT = "why?";

  @RegisterExtension static final ApiServer API = ApiServer.shared();

  private final String project = "p" + UUID.randomUUID().toString().substring(0, 8);
  private final JobRequest request = offer().build();
  private final JobKey key = request.key();
  private PlayedOperator operator;
  private ClusterExecutor executor;
  private ClusterSync sync;

  /** The project comes after the market, as it does in a new installation. */
  @BeforeEach
  void startBeforeTheProjectExists() {
    operator = new PlayedOperator(API.client(), project);
    start(Clock.systemUTC());
    operator.createProjectAndRunner();
    await().until(() -> executor.capacity().accepting());
  }

  @AfterEach
  void stop() {
    sync.close();
  }

  @Test
  void anOfferBecomesAJobWhosePromptIsInASecretAndWhoseResultComesBack() throws JobRefused {
    assertThat(executor.submit(request, PROMPT).terms()).isEqualTo(Terms.PREPAID);

    var job = operator.job(key).get();
    assertThat(job.toString()).doesNotContain(PROMPT);
    assertThat(job.getSpec().budgetSatoshis()).isEqualTo(52);
    assertThat(prompt(key).get().hasOwnerReferenceFor(job)).isTrue();

    operator.complete(key, "because");

    assertThat(awaitEnd().usage())
        .extracting(Usage::outputTokens, Usage::satoshis, Usage::paymentProof)
        .containsExactly(3L, 2L, "41");
    assertThat(executor.output(key, 0, 100).text()).isEqualTo("because");
    assertThat(executor.cancel(key)).isFalse();
  }

  @Test
  void repeatedOffersMakeOneJobAndConcurrentOnesKeepToTheLimit() throws Exception {
    Callable<Job> repeated = () -> executor.submit(request, PROMPT);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(Collections.nCopies(8, repeated)))
          .map(Future::state)
          .containsOnly(Future.State.SUCCESS);
      assertThat(storedJobs()).hasSize(1);

      threads.invokeAll(
          IntStream.range(0, 8)
              .<Callable<Job>>mapToObj(
                  i -> () -> executor.submit(offer().id("other-" + i).build(), PROMPT))
              .toList());
    }

    assertThat(storedJobs()).hasSize(3);
  }

  @Test
  void aNewProcessResumesFromTheResources() throws JobRefused {
    var submitted = executor.submit(request, PROMPT);
    stop();
    operator.complete(key, "because");

    start(Clock.systemUTC());

    var resumed = executor.submit(request, PROMPT);
    assertThat(resumed)
        .extracting(Job::request, Job::submittedAt, Job::state, Job::published)
        .containsExactly(request, submitted.submittedAt(), JobState.COMPLETED, false);

    executor.markPublished(key);
    stop();
    start(Clock.systemUTC());

    assertThat(executor.jobs())
        .singleElement()
        .extracting(Job::usage, Job::published)
        .containsExactly(resumed.usage(), true);
  }

  @Test
  void aPromptWithoutItsJobIsUsedByTheRepeatedOfferOrDeleted() throws JobRefused {
    var abandoned = offer().id("abandoned").build();
    for (var interrupted : List.of(request, abandoned)) {
      var order = new Order(interrupted, Terms.PREPAID, 52, project, Instant.now(), null);
      API.client().resource(JobResources.prompt(order, PROMPT)).create();
    }

    executor.collectPrompts();
    assertThat(prompt(abandoned.key()).get()).as("while it is new").isNotNull();
    executor.submit(request, PROMPT);
    stop();
    start(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(5)));
    executor.collectPrompts();

    assertThat(prompt(abandoned.key()).get()).isNull();
    assertThat(prompt(key).get()).isNotNull();
  }

  @Test
  void aTenantCannotSupplyThePromptOrTheJob() {
    operator.write(PlayedOperator.name(key) + "-prompt", Map.of("prompt", "another"));
    var other = new Order(offer().id("2").build(), Terms.PREPAID, 52, project, Instant.now(), "");
    API.client().resource(new JobResources(PlayedOperator.KEY).job(other)).create();

    for (var taken : List.of(request, other.request())) {
      assertThatThrownBy(() -> executor.submit(taken, PROMPT)).hasMessageContaining("is taken");
    }
    stop();
    start(Clock.systemUTC());
    assertThat(executor.jobs()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"signer", "job_id", "runner", "prompt"})
  void workThatWasTamperedWithGetsNoReceipt(String changed) throws JobRefused {
    executor.submit(request, PROMPT);
    var members = operator.members(key, "because");
    members.computeIfPresent(changed, (_, _) -> "mandala-project-tenant/own");
    if (changed.equals("prompt")) {
      prompt(key).delete();
      operator.write(PlayedOperator.name(key) + "-prompt", Map.of("prompt", "another"));
    }
    var receipt = JobReceipt.sign(members, changed.equals("signer") ? KEY : PlayedOperator.KEY);

    operator.store(key, "because", Map.of("receipt.json", receipt.json()));
    operator.report(key, "Completed", "Completed");

    assertThat(awaitEnd())
        .extracting(Job::state, Job::usage)
        .containsExactly(JobState.FAILED, null);
    assertThat(executor.output(key, 0, 100).text()).isEmpty();
  }

  @Test
  void anOutputThatWasReplacedIsNotHandedOut() throws JobRefused {
    executor.submit(request, PROMPT);
    operator.complete(key, "because");
    awaitEnd();

    operator.write(PlayedOperator.name(key) + "-output", Map.of("output", "forged"));

    assertThat(executor.output(key, 0, 100).text()).isEmpty();
  }

  @Test
  void aSessionShowsEachWindowOnceItHasAReceipt() throws JobRefused {
    executor.submit(offer().session("s", 3).build(), PROMPT);
    operator.report(key, "Running", "Running");
    var receipts = new HashMap<String, String>();
    var parts = List.of("één ", "two ");

    for (int sequence = 1; sequence <= parts.size(); sequence++) {
      var members = operator.members(key, parts.get(sequence - 1));
      members.put("sequence", sequence);
      receipts.put(
          "receipt-0000%d.json".formatted(sequence),
          JobReceipt.sign(members, PlayedOperator.KEY).json());
      operator.store(key, "één two three", receipts);

      await().until(() -> executor.find(key).orElseThrow().windows().size() == receipts.size());
      assertThat(executor.output(key, 0, 100).text())
          .isEqualTo(String.join("", parts.subList(0, sequence)));
    }

    assertThat(executor.cancel(key)).isTrue();
    assertThat(operator.job(key).get().getSpec().cancel()).isTrue();
  }

  @Test
  void aDeletedJobFailsAndIsNotRunAgain() throws JobRefused {
    executor.submit(request, PROMPT);
    operator.report(key, "Running", "Running");
    await().until(() -> executor.find(key).orElseThrow().state() == JobState.RUNNING);

    operator.job(key).delete();

    assertThat(awaitEnd().error()).contains("deleted");
    assertThat(executor.submit(request, PROMPT).state()).isEqualTo(JobState.FAILED);
    assertThat(storedJobs()).isEmpty();
  }

  private static ARequest offer() {
    return ARequest.at(Instant.now()).by(ARequest.CUSTOMER);
  }

  private void start(Clock clock) {
    var limits = new Policy.Limits(10, 3, 100, 1000);
    var policy = new Policy(1, Set.of(), Map.of(ARequest.CUSTOMER, project), "", limits);
    var shared = Set.of(project);
    executor =
        new ClusterExecutor(API.client(), policy, shared, KEY, new SimpleMeterRegistry(), clock);
    sync = new ClusterSync(API.client(), policy.projects(), shared, executor, clock);
    assertThat(sync.awaitFirstUpdate()).isTrue();
  }

  private Job awaitEnd() {
    return await().until(() -> executor.find(key).orElseThrow(), job -> job.state().isFinished());
  }

  private List<InferenceJob> storedJobs() {
    var jobs = API.client().resources(InferenceJob.class).inNamespace(operator.namespace());
    return jobs.list().getItems();
  }

  private Resource<Secret> prompt(JobKey of) {
    var secrets = API.client().secrets().inNamespace(operator.namespace());
    return secrets.withName(PlayedOperator.name(of) + "-prompt");
  }

  private static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
  }
}
