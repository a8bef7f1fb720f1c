package network.mandala.operator.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.SimpleFileServer;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.crds.job.JobPhase;
import network.mandala.crds.job.Tokens;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerSpec;
import network.mandala.crds.runner.RunnerStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.fixtures.Ports;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.testing.PlayedPods;
import network.mandala.operator.testing.TestInstallation;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.TestRegistry;
import network.mandala.operator.testing.Writes;
import network.mandala.scheduler.job.Progress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on a real API server, with a real ledger; the Runner is played, one call at a time. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class JobsOnTheApiServerIT {

  @RegisterExtension static final ApiServer api = ApiServer.sharedWithControllers();

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final long WELCOME = 1_000;

  /** Of the pods that are played. */
  private static final String POD = "127.0.31.8";

  @TempDir private static Path folder;
  private static Map<String, String> settings;
  private static PlayedRunner runner;
  private static TestRegistry registry;
  private static TestOperator operator;
  private static JobTenant ada;
  private static JobTenant bob;

  @BeforeAll
  static void start() throws IOException {
    Ledger ledger = mysql.ledger();
    var secret = TestInstallation.ledgerSecret(folder, mysql.settings());
    Files.writeString(folder.resolve("receipts"), "09".repeat(32));
    TestKeys.write(folder);
    registry = TestRegistry.start(folder, Ports.free());
    settings =
        registry.operatorSettings(
            Map.of(
                "MANDALA_CONFIG_JOBS_RECEIPT_KEY_FILE",
                folder.resolve("receipts").toString(),
                "MANDALA_CONFIG_JOBS_PREEMPTION",
                "true",
                "MANDALA_CONFIG_INFERENCE_SHARED_PROJECTS",
                "[models]",
                "MANDALA_CONFIG_LEDGER_FOLDER",
                secret.toString(),
                "MANDALA_CONFIG_FUNDING_POLL_INTERVAL",
                "200ms",
                "MANDALA_CONFIG_FUNDING_WELCOME_SATOSHIS",
                String.valueOf(WELCOME)));
    runner = new PlayedRunner();
    operator = TestOperator.start(api, folder, settings, Writes.unlimited());
    ada = JobTenant.withProject(api.client(), ledger, "ada");
    bob = JobTenant.withProject(api.client(), ledger, "bob");
    serveModel(JobTenant.withProject(api.client(), ledger, "models"));
  }

  @AfterAll
  static void stop() {
    operator.close();
    runner.close();
    registry.close();
  }

  /** 2 satoshis for a token read, 5 for one written. */
  private static void serveModel(JobTenant models) {
    var resource = new Runner();
    resource.setMetadata(
        new ObjectMetaBuilder().withName("tiny").withNamespace(models.namespace()).build());
    resource.setSpec(
        api.client()
            .getKubernetesSerialization()
            .unmarshal(
                """
                ---
                {backend: http, endpoint: "%s", model: {id: tiny}, limits: {maxConcurrent: 1},
                 sandbox: {mode: disabled}, pricing: {inputMillisatoshis: 2000, outputMillisatoshis: 5000}}\
                """
                    .formatted(runner.url()),
                RunnerSpec.class));
    api.client().resource(resource).fieldManager("test").forceConflicts().serverSideApply();
    var ready =
        new ConditionBuilder()
            .withType("Ready")
            .withStatus("True")
            .withReason("Running")
            .withMessage("")
            .withLastTransitionTime(Instant.EPOCH.toString())
            .build();
    resource.setStatus(
        new RunnerStatus(1L, runner.url(), null, null, null, null, null, null, List.of(ready)));
    resource.setSpec(null);
    api.client()
        .resource(resource)
        .subresource("status")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                // It stands for the operator, which must be able to take it back.
                .withFieldManager(Labels.FIELD_MANAGER)
                .withForce(true)
                .build());
  }

  @Test
  @Order(1)
  void aJobEndsWithItsOutputItsReceiptAndItsPrice() throws JsonProcessingException {
    long before = ada.balance();
    ada.apply("greeting", "say good morning", "");

    var status = ada.await("greeting", InferenceJobReason.COMPLETED);

    assertThat(status.phase()).isEqualTo(JobPhase.COMPLETED);
    assertThat(status.conditions())
        .map(condition -> condition.getType() + "=" + condition.getStatus())
        .contains("Complete=True", "Failed=False");
    assertThat(status.runner()).isEqualTo("mandala-project-models/tiny");
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(status.tokens()).isEqualTo(new Tokens(3L, 2L));
    assertThat(status.costSatoshis()).isEqualTo(3 * 2 + 2 * 5);
    assertThat(status.reservedSatoshis()).isNull();
    assertThat(ada.balance()).isEqualTo(before - 16);
    assertThat(ada.secret(status.output().secret(), status.output().key()))
        .isEqualTo("good morning ");
    var receipt = receipt(ada, "greeting");
    assertThat(receipt.isSigned()).isTrue();
    assertThat(receipt.members())
        .containsEntry("job_id", ada.get("greeting").getMetadata().getUid())
        .containsEntry("outputs_hash", status.outputsHash())
        .containsEntry("executor_pubkey", status.receipt().executorPublicKey())
        .containsEntry("tokens_processed", 5.0)
        .containsEntry("cost_satoshis", 16);
    await().until(() -> operator.metric("mandala_jobs_ended_total{phase=\"completed\"}") > 0);

    ada.apply("greeting", "say good morning", ", ttlAfterFinished: 0s");
    await().atMost(JobTenant.SOON).until(() -> ada.get("greeting") == null);
  }

  @Test
  void aFinishedJobOutlastsABlockInWhichNobodyCanReadItsOutput() {
    var eve = JobTenant.withProject(api.client(), mysql.ledger(), "kept-jobs");
    eve.apply("done", "say thanks", ", cancel: true");
    eve.await("done", InferenceJobReason.CANCELLED);
    ProjectBlock.set(api.client(), FieldManager.CLI, "kept-jobs", "spam");
    eve.applySpec("waiting", "{model: huge, input: {text: hello}}");
    eve.await("waiting", InferenceJobReason.PROJECT_BLOCKED);

    eve.apply("done", "say thanks", ", cancel: true, ttlAfterFinished: 0s");

    await()
        .atMost(JobTenant.SOON)
        .until(
            () -> eve.get("done") == null || eve.get("done").getStatus().observedGeneration() == 2);
    assertThat(eve.get("done")).isNotNull().matches(job -> !job.isMarkedForDeletion());

    ProjectBlock.lift(api.client(), FieldManager.CLI, "kept-jobs");
    eve.await("waiting", InferenceJobReason.NO_RUNNER);
    // In place of the hourly check.
    eve.apply("done", "say thanks", ", cancel: true, ttlAfterFinished: 1s");
    await().atMost(JobTenant.SOON).until(() -> eve.get("done") == null);
    eve.cleanUp();
  }

  @Test
  @Order(2)
  void projectsTakeTurnsAndUrgentJobsGoFirst() {
    ada.apply("first", "hold on", "");
    ada.await("first", InferenceJobReason.RUNNING);
    ada.apply("a1", "say a1", "");
    ada.apply("a2", "say a2", "");
    ada.apply("a3", "say a3", ", priority: 10");
    for (var name : List.of("a1", "a2", "a3")) {
      ada.await(name, InferenceJobReason.QUEUED);
    }
    bob.apply("b1", "say b1", "");
    assertThat(bob.await("b1", InferenceJobReason.QUEUED).queuePosition()).isEqualTo(1);
    assertThat(bob.message("b1")).contains("1 jobs for model tiny are ahead");
    int observed = runner.prompts().size();

    runner.release();

    ada.await("a1", InferenceJobReason.COMPLETED);
    ada.await("a2", InferenceJobReason.COMPLETED);
    var order = runner.prompts().subList(observed, runner.prompts().size());
    assertThat(order).hasSize(4).first().isIn("say a3", "say b1");
    assertThat(order.subList(0, 2)).contains("say a3", "say b1");
  }

  @Test
  @Order(3)
  void whatIsCancelledOrLateIsStoppedAndPaidAsFarAsItCame() {
    long before = bob.balance();
    bob.apply("long", "hold these words", "");
    bob.await("long", InferenceJobReason.RUNNING);
    bob.apply("behind", "say nothing", "");
    bob.await("behind", InferenceJobReason.QUEUED);
    assertThat(bob.balance()).isLessThan(before);

    bob.apply("behind", "say nothing", ", cancel: true");
    var behind = bob.await("behind", InferenceJobReason.CANCELLED);
    bob.apply("long", "hold these words", ", cancel: true");
    var status = bob.await("long", InferenceJobReason.CANCELLED);

    assertThat(behind.receipt()).isNull();
    assertThat(behind.costSatoshis()).isZero();
    assertThat(status.phase()).isEqualTo(JobPhase.CANCELLED);
    assertThat(status.conditions())
        .map(condition -> condition.getType() + "=" + condition.getStatus())
        .contains("Complete=False", "Failed=True");
    assertThat(bob.secret("long-output", "output")).isEqualTo("these words ");
    assertThat(bob.balance()).isEqualTo(before - status.costSatoshis());
    assertThat(status.costSatoshis()).isEqualTo(4 * 2 + 2 * 5);
    await().atMost(JobTenant.SOON).until(() -> runner.abandoned().contains("hold these words"));

    bob.apply(
        "late", "hold it", ", deadline: \"%s\"".formatted(Instant.now().plusSeconds(2).toString()));
    assertThat(bob.await("late", InferenceJobReason.DEADLINE_EXCEEDED).phase())
        .isEqualTo(JobPhase.TIMED_OUT);

    bob.apply("gone", "hold me", "");
    bob.await("gone", InferenceJobReason.RUNNING);
    before = bob.balance() + bob.get("gone").getStatus().reservedSatoshis();
    bob.delete("gone");
    await().atMost(JobTenant.SOON).until(() -> bob.get("gone") == null);
    assertThat(bob.balance()).isEqualTo(before - 2 * 2 - 5);
  }

  @Test
  @Order(4)
  void aBlockedJobSaysWhyAndStartsOnceUnblocked() {
    ada.applySpec("unknown", "{model: huge, input: {text: hello}}");
    ada.apply("poor", "say thanks", ", budgetSatoshis: 100000");
    ada.apply("stingy", "say thanks", ", budgetSatoshis: 1");
    ada.applySpec(
        "secret", "{model: tiny, maxTokens: 10, input: {secretRef: {name: prompt, key: text}}}");
    ada.apply("broken", "break it", "");

    ada.await("unknown", InferenceJobReason.NO_RUNNER);
    ada.await("poor", InferenceJobReason.INSUFFICIENT_FUNDS);
    assertThat(ada.message("poor")).contains("100000 satoshis", "Top up");
    ada.await("stingy", InferenceJobReason.BUDGET_TOO_SMALL);
    ada.await("secret", InferenceJobReason.INPUT_MISSING);
    assertThat(ada.await("broken", InferenceJobReason.RUNNER_FAILED).attempts()).isEqualTo(3);
    assertThat(ada.get("broken").getStatus().costSatoshis()).isZero();

    ada.credit(100_000);
    ada.apply("stingy", "say thanks", ", budgetSatoshis: 1000");
    api.client()
        .resource(TestResources.secret(ada.namespace(), "prompt", Map.of("text", "say secret")))
        .create();

    ada.await("poor", InferenceJobReason.COMPLETED);
    ada.await("stingy", InferenceJobReason.COMPLETED);
    ada.await("secret", InferenceJobReason.COMPLETED);
  }

  /** Its writes are: finalizer, Pending, Running, output, receipt, status. */
  @Test
  @Order(5)
  void whereverTheOperatorDiesTheEndIsTheSameAndPaidOnce() {
    operator.close();
    for (int writes = 2; writes <= 5; writes++) {
      long before = bob.balance();
      var name = "crash" + writes;
      var dying = Writes.dyingAfter(writes);
      operator = TestOperator.start(api, folder, settings, dying);
      bob.apply(name, "say once only", "");
      await().atMost(JobTenant.SOON).until(dying::isDead);
      operator.close();

      operator = TestOperator.start(api, folder, settings, Writes.unlimited());
      var status = bob.await(name, InferenceJobReason.COMPLETED);

      assertThat(status.costSatoshis()).isEqualTo(3 * 2 + 2 * 5);
      assertThat(bob.balance()).as("after %d writes", writes).isEqualTo(before - 16);
      assertThat(bob.secret(name + "-output", "output")).isEqualTo("once only ");
      operator.close();
    }
    operator = TestOperator.start(api, folder, settings, Writes.unlimited());
  }

  /** The output of a session is there while it is written, and it goes on with another operator. */
  @Test
  @Order(6)
  void aSessionIsStoredInWindowsAndResumesAfterTheLastOne() throws JsonProcessingException {
    long before = bob.balance();
    bob.applySpec(
        "novel",
        "{model: tiny, maxTokens: 30, input: {text: hold once there was a man},"
            + " mode: session, session: {sessionId: s1, maxTokensPerWindow: 2}}");
    await()
        .atMost(JobTenant.SOON)
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(receipt(bob, "novel", ReceiptPages.entryOf(2)).members())
                    .containsEntry("session_id", "s1")
                    .containsEntry("sequence", 2)
                    .containsEntry("output_tokens", 2));
    assertThat(bob.secret("novel-output", "output")).isEqualTo("once there was a ");
    assertThat(receipt(bob, "novel", ReceiptPages.entryOf(1)).members())
        .containsEntry(
            "executor_pubkey",
            bob.await("novel", InferenceJobReason.RUNNING).receipt().executorPublicKey());
    assertThat(bob.jobs().output("novel").text()).isEqualTo("once there was a ");
    assertThat(bob.jobs().receipt("novel", 2))
        .isEqualTo(bob.secret("novel-receipt", ReceiptPages.entryOf(2)));
    assertThatThrownBy(() -> bob.jobs().receipt("novel", 3))
        .hasMessageContaining("there is no receipt of window 3");

    operator.close();
    operator = TestOperator.start(api, folder, settings, Writes.unlimited());
    var whole = "hold once there was a man" + "once there was a ";
    await().atMost(JobTenant.SOON).until(() -> runner.prompts().contains(whole));
    await()
        .atMost(JobTenant.SOON)
        .until(() -> bob.secret("novel-output", "output").startsWith("once there was a once"));
    assertThat(bob.jobs().output("novel").text()).startsWith("once there was a once");
    runner.release();
    var status = bob.await("novel", InferenceJobReason.COMPLETED);

    var output = bob.secret("novel-output", "output");
    assertThat(output).isEqualTo("once there was a once there was a manonce there was a ");
    var last = receipt(bob, "novel", "receipt.json");
    assertThat(last.isSigned()).isTrue();
    assertThat(last.members()).containsEntry("outputs_hash", status.outputsHash());
    long windows = 0;
    for (int i = 1; i <= 6; i++) {
      var window = receipt(bob, "novel", ReceiptPages.entryOf(i));
      assertThat(window.isSigned()).isTrue();
      windows += ((Number) window.members().get("cost_satoshis")).longValue();
    }
    assertThat(status.costSatoshis()).isEqualTo(windows).isEqualTo(before - bob.balance());
    assertThat(status.tokens().output()).isEqualTo(4 + 8);
  }

  /** It breaks off each time, and what is written down by then is the tenant's and is paid. */
  @Test
  @Order(7)
  void aSessionThatNoRunnerEndsKeepsWhatItHas() {
    long before = bob.balance();
    bob.applySpec(
        "torn",
        "{model: tiny, maxTokens: 30, input: {text: break off here},"
            + " mode: session, session: {sessionId: s2, maxTokensPerWindow: 2}}");

    var status = bob.await("torn", InferenceJobReason.RUNNER_FAILED);

    assertThat(status.phase()).isEqualTo(JobPhase.FAILED);
    assertThat(status.attempts()).isEqualTo(3);
    assertThat(bob.secret("torn-output", "output")).startsWith("off here ");
    assertThat(status.costSatoshis()).isPositive().isEqualTo(before - bob.balance());
  }

  @Test
  @Order(8)
  void lowJobsGiveWayAtWorkAndAreStartedAgain() {
    long before = bob.balance();
    bob.apply("low", "hold low words", ", priority: -50");
    bob.await("low", InferenceJobReason.RUNNING);

    ada.apply("pressing", "say now", "");
    ada.await("pressing", InferenceJobReason.COMPLETED);

    await()
        .atMost(JobTenant.SOON)
        .until(() -> runner.prompts().stream().filter("hold low words"::equals).count() == 2);
    bob.await("low", InferenceJobReason.RUNNING);
    runner.release();
    var status = bob.await("low", InferenceJobReason.COMPLETED);
    assertThat(status.attempts()).isEqualTo(2);
    assertThat(status.costSatoshis()).isEqualTo(3 * 2 + 2 * 5).isEqualTo(before - bob.balance());
  }

  /** The kubelet is played: its pods have the address of a file server, as real ones have. */
  @Test
  @Order(9)
  void aProgramRunsOnceAndItsAnswerIsKeptWithAReceipt() throws IOException {
    var answers = Files.createDirectory(folder.resolve("answers"));
    var server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(POD, 8080), answers, SimpleFileServer.OutputLevel.NONE);
    server.start();
    var kubelet = new PlayedPods(api.client(), POD);
    long before = ada.balance();

    ada.applySpec("sum", "{program: {image: demo/sum}, input: {text: 1 2}}");
    ada.await("sum", InferenceJobReason.STARTING);
    kubelet.serveOnce(ada.podOf("sum"));
    assertThat(ada.await("sum", InferenceJobReason.RUNNING).runner()).startsWith("sum-program-");
    assertThat(ada.secret("sum-input", "prompt")).isEqualTo("1 2");
    // The operator is replaced while the program works, and dies before it has written its end.
    operator.close();
    Files.writeString(answers.resolve("answer"), "three");
    kubelet.finish(ada.podOf("sum"), 0, null);
    for (int writes = 0; writes <= 2; writes++) {
      var dying = Writes.dyingAfter(writes);
      operator = TestOperator.start(api, folder, settings, dying);
      await().atMost(JobTenant.SOON).until(dying::isDead);
      operator.close();
    }
    operator = TestOperator.start(api, folder, settings, Writes.unlimited());

    var status = ada.await("sum", InferenceJobReason.COMPLETED);
    assertThat(ada.secret("sum-output", "output")).isEqualTo("three");
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(ada.balance()).isEqualTo(before);
    assertThat(receipt(ada, "sum").isSigned()).isTrue();
    assertThat(receipt(ada, "sum").members())
        .containsEntry("image", "demo/sum")
        .containsEntry("outputs_hash", status.outputsHash());
    await().atMost(JobTenant.SOON).until(() -> !ada.hasProgram("sum"));

    ada.applySpec("wrong", "{program: {image: demo/sum}, input: {text: none}}");
    kubelet.finish(ada.podOf("wrong"), 3, "no numbers");
    ada.await("wrong", InferenceJobReason.PROGRAM_FAILED);
    assertThat(ada.message("wrong")).contains("exit code 3", "no numbers");

    ada.applySpec("long", "{program: {image: demo/sum}, input: {text: none}}");
    kubelet.serveOnce(ada.podOf("long"));
    ada.await("long", InferenceJobReason.RUNNING);
    ada.applySpec("long", "{program: {image: demo/sum}, input: {text: none}, cancel: true}");
    ada.await("long", InferenceJobReason.CANCELLED);
    await().atMost(JobTenant.SOON).until(() -> !ada.hasProgram("wrong") && !ada.hasProgram("long"));
    server.stop(0);
  }

  /** 2 satoshis for a token read, 5 for one written: a window of 10 costs 50. */
  @Test
  @Order(10)
  void aSessionIsPaidWindowByWindowAndWaitsForMoneyInTheMiddle() throws JsonProcessingException {
    var cy = JobTenant.withProject(api.client(), mysql.ledger(), "cy");
    long before = cy.balance();
    var session =
        "{model: tiny, maxTokens: 900, input: {text: \"hold%s\"}, mode: session, session:"
            + " {sessionId: s, maxTokensPerWindow: 10}%s}";
    var words = " x".repeat(200);

    cy.applySpec("first", session.formatted(words, ""));
    cy.await("first", InferenceJobReason.INSUFFICIENT_FUNDS);
    assertThat(cy.message("first")).contains("resumes after its last window");
    assertThat(cy.get("first").getStatus().output()).isNotNull();
    cy.applySpec("first", session.formatted(words, ", cancel: true"));
    var cancelled = cy.await("first", InferenceJobReason.CANCELLED);

    assertThat(cy.secret("first-output", "output")).startsWith("x x ");
    assertThat(receipt(cy, "first").isSigned()).isTrue();
    assertThat(cancelled.costSatoshis()).isPositive().isEqualTo(before - cy.balance());

    cy.credit(900);
    long funded = cy.balance();
    cy.applySpec("second", session.formatted(words, ""));
    cy.await("second", InferenceJobReason.INSUFFICIENT_FUNDS);
    cy.credit(20_000);
    cy.await("second", InferenceJobReason.RUNNING);
    await()
        .atMost(JobTenant.SOON)
        .until(() -> cy.secret("second-output", "output").length() > "x ".length() * 210);
    runner.release();

    var status = cy.await("second", InferenceJobReason.COMPLETED);
    assertThat(status.costSatoshis()).isEqualTo(funded + 20_000 - cy.balance());
    assertThat(receipt(cy, "second").members())
        .containsEntry("cost_satoshis", (int) (long) status.costSatoshis());
  }

  @Test
  @Order(20)
  void receiptsOfMoreWindowsThanOneSecretHoldsAreKept() throws JsonProcessingException {
    ada.applySpec(
        "many-windows",
        "{model: none, input: {text: a}, mode: session, session: {sessionId: %s}}"
            .formatted("s".repeat(200)));
    var job = ada.get("many-windows");
    var key = Ed25519PrivateKey.parse("09".repeat(32));
    var piece =
        new ReceiptUsage(JobReceiptContent.hash("x"), 0, 1, Instant.now(), Instant.now(), 0);
    var windows =
        IntStream.rangeClosed(1, 1400)
            .mapToObj(
                sequence -> JobReceiptContent.ofWindow(job, "tiny", 0, sequence, piece, 1, key))
            .toList();
    int first = ReceiptPages.of(windows).getFirst().size();
    var secrets = new JobSecrets(api.client(), List.of(key));
    secrets.store(job, new Progress("x".repeat(first), windows.subList(0, first)));
    var next = Ed25519PrivateKey.parse("0a".repeat(32));
    assertThat(new JobSecrets(api.client(), List.of(next, key)).progress(job).windows())
        .as("during a rotation")
        .hasSize(first);
    assertThat(new JobSecrets(api.client(), List.of(next)).progress(job).windows()).isEmpty();
    secrets.store(job, new Progress("x".repeat(1400), windows));

    api.client()
        .resource(job)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
    ada.await("many-windows", InferenceJobReason.CANCELLED);

    assertThat(receipt(ada, "many-windows").members()).containsEntry("windows", 1400);
    assertThat(ada.secret("many-windows-receipt-2", "receipt-01400.json"))
        .isEqualTo(windows.getLast().json());
  }

  @Test
  @Order(22)
  void aJobThatMetALimitCompletesWhenItIsSubmittedAsItsMessageSays() {
    var eve = JobTenant.withProject(api.client(), mysql.ledger(), "eve");
    eve.applySpec("large", "{model: tiny, maxTokens: 7, input: {text: flood}}");
    eve.apply("late", "say it", ", deadline: \"%s\"".formatted(Instant.now().plusMillis(1)));
    eve.apply("stingy", "say it", ", budgetSatoshis: 1");
    eve.await("large", InferenceJobReason.INVALID_SPEC);
    eve.await("late", InferenceJobReason.DEADLINE_EXCEEDED);
    eve.await("stingy", InferenceJobReason.BUDGET_TOO_SMALL);
    assertThat(eve.message("large"))
        .contains("600000 bytes", "new job with a lower spec.maxTokens");
    assertThat(eve.message("late")).contains("new job with a later one");
    assertThat(eve.message("stingy")).contains("Submit it again with a higher budget");

    eve.applySpec("smaller", "{model: tiny, maxTokens: 6, input: {text: flood}}");
    eve.apply("later", "say it", ", deadline: \"%s\"".formatted(Instant.now().plusSeconds(3600)));
    eve.apply("generous", "say it", ", budgetSatoshis: 100");

    List.of("smaller", "later", "generous")
        .forEach(job -> eve.await(job, InferenceJobReason.COMPLETED));
  }

  @Test
  @Order(21)
  void aKueueLabelWithoutKueueIsReportedAndCanBeRemoved() {
    var job =
        api.client()
            .resource(
                """
        apiVersion: mandala.network/v1alpha1
        kind: InferenceJob
        metadata: {name: queued, namespace: %s, labels: {kueue.x-k8s.io/queue-name: main}}
        spec: {program: {image: demo/sum}, input: {text: a}}
        """
                    .formatted(ada.namespace()));
    job.create();
    ada.await("queued", InferenceJobReason.INVALID_SPEC);
    assertThat(ada.message("queued"))
        .contains("Kueue is not installed", "label inferencejob queued kueue.x-k8s.io/queue-name-");

    job.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"labels\":null}}");

    assertThat(ada.podOf("queued")).isNotNull();
    ada.delete("queued");
  }

  private static JobReceipt receipt(JobTenant tenant, String job) throws JsonProcessingException {
    return receipt(tenant, job, "receipt.json");
  }

  private static JobReceipt receipt(JobTenant tenant, String job, String entry)
      throws JsonProcessingException {
    return JobReceipt.of(
        new ObjectMapper()
            .readValue(
                tenant.secret(job + "-receipt", entry),
                new TypeReference<Map<String, Object>>() {}));
  }
}
