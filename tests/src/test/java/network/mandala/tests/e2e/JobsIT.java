package network.mandala.tests.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.JobPhase;
import network.mandala.crds.runner.Runner;
import network.mandala.identity.job.JobReceipt;
import network.mandala.kubernetes.FieldManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Many jobs wait for one runner, which then takes them in turn. */
class JobsIT {
  private static final int PROJECTS = 5;
  private static final int JOBS = 10;
  private static final TypeReference<Map<String, Object>> MEMBERS = new TypeReference<>() {};

  @RegisterExtension static final TinyModel TINY = new TinyModel();
  @RegisterExtension static final TestProject PROJECT = new TestProject("jobs");

  /** Jobs in the order in which a model began with them, as project/name. */
  private static final Set<String> STARTED = Collections.synchronizedSet(new LinkedHashSet<>());

  @TempDir Path folder;

  /** Asleep, so that all jobs wait when it begins. */
  @BeforeAll
  static void fiveProjectsAndARunnerThatSleeps() {
    var sleeping =
        """
        metadata: {name: %s}
        spec:
          backend: llama_cpp
          model: {id: %1$s, source: "%s"}
          resources: {cpu: 100m, memory: 512Mi}
          pricing: {inputMillisatoshis: 100, outputMillisatoshis: 500}
          limits: {maxConcurrent: 1}
          suspend: true
        """
            .formatted(PROJECT.name(), TinyModel.runner().getSpec().model().source());
    TestCluster.client()
        .resource(Serialization.unmarshal(sleeping, Runner.class))
        .inNamespace("mandala-project-" + TinyModel.PROJECT)
        .create();
    projects().skip(1).forEach(project -> mandala("project", "create", project).ok());
  }

  @AfterAll
  static void theRunnerGoes() {
    TestCluster.delete(runner());
  }

  @Test
  void jobsOfFiveProjectsEndInTurnWithReceiptsThatProveThem() throws IOException {
    var cancelled =
        mandala(
                "job",
                "submit",
                "--project",
                PROJECT.name(),
                "--model",
                PROJECT.name(),
                "--private",
                "never")
            .ok();
    // Each project's at once: first come, first served would begin with all of the first.
    projects().forEach(JobsIT::submitAll);
    mandala("job", "cancel", cancelled, "--project", PROJECT.name()).ok();
    var dropped =
        TestCluster.client()
            .resources(InferenceJob.class)
            .inNamespace(PROJECT.namespace())
            .withName(cancelled);
    TestCluster.await(dropped::get, "Cancelled")
        .until(
            () -> dropped.get().getStatus(),
            status -> status != null && status.phase() == JobPhase.CANCELLED);

    try (var jobs = watch()) {
      FieldManager.CLI.merge(runner(), Map.of("spec", Map.of("suspend", false)));
      var wait = TestCluster.await().failFast(() -> requireNoFailure(jobs));
      wait.until(() -> STARTED.size() == PROJECTS * JOBS);
      var half = STARTED.stream().limit(PROJECTS * JOBS / 2).toList();
      assertThat(half.stream().collect(groupingBy(job -> job.replaceFirst("/.*", ""), counting())))
          .as("who was served in the first half, in turn: " + half)
          .hasSize(PROJECTS)
          .allSatisfy((project, count) -> assertThat(count).isBetween(3L, 7L));
      wait.untilAsserted(
          () ->
              assertThat(projects().flatMap(JobsIT::receipts))
                  .hasSize(PROJECTS * JOBS)
                  .allMatch(JobReceipt::isSigned));
    }
    aPersonProvesOne();
  }

  private static void requireNoFailure(SharedIndexInformer<InferenceJob> jobs) {
    TestCluster.requireNoFinalFailure(runner().get());
    jobs.getStore().list().stream()
        .filter(job -> PROJECT.name().equals(job.getSpec().model()))
        .forEach(job -> TestCluster.requireNoFinalFailure(job, "Cancelled"));
  }

  private void aPersonProvesOne() throws IOException {
    var receipt = mandala("job", "receipt", "job-0", "--project", PROJECT.name()).ok();
    var file = Files.writeString(folder.resolve("receipt.json"), receipt);
    mandala("receipt", "verify", file.toString()).ok();
    Files.writeString(file, receipt.replace("\"job_id\":\"", "\"job_id\":\"x"));
    mandala("receipt", "verify", file.toString()).failed();
    assertThat(mandala("job", "output", "job-0", "--project", PROJECT.name()).ok()).isNotBlank();
  }

  private static Stream<String> projects() {
    return IntStream.range(0, PROJECTS)
        .mapToObj(i -> i == 0 ? PROJECT.name() : PROJECT.name() + "-" + i);
  }

  private static void submitAll(String project) {
    for (int i = 0; i < JOBS; i++) {
      var job =
          Serialization.unmarshal(
              "{\"metadata\": {\"name\": \"job-%d\"}, \"spec\": {\"model\": \"%s\", \"maxTokens\": 8, \"input\": {\"text\": \"hello\"}}}"
                  .formatted(i, PROJECT.name()),
              InferenceJob.class);
      TestCluster.client().resource(job).inNamespace("mandala-project-" + project).create();
    }
  }

  /** An informer, because a watch may end at any time. */
  private static SharedIndexInformer<InferenceJob> watch() {
    return TestCluster.client()
        .resources(InferenceJob.class)
        .inAnyNamespace()
        .inform(
            new ResourceEventHandler<>() {
              @Override
              public void onAdd(InferenceJob job) {
                if (PROJECT.name().equals(job.getSpec().model())
                    && job.getStatus() != null
                    && job.getStatus().startedAt() != null) {
                  var namespace = job.getMetadata().getNamespace();
                  STARTED.add(namespace + "/" + job.getMetadata().getName());
                }
              }

              @Override
              public void onUpdate(InferenceJob before, InferenceJob job) {
                onAdd(job);
              }

              @Override
              public void onDelete(InferenceJob job, boolean stateIsUnknown) {
                // None is deleted before the test ends.
              }
            });
  }

  /** Those that are there. */
  private static Stream<JobReceipt> receipts(String project) {
    return IntStream.range(0, JOBS)
        .mapToObj(
            i ->
                TestCluster.client()
                    .secrets()
                    .inNamespace("mandala-project-" + project)
                    .withName("job-" + i + "-receipt")
                    .get())
        .filter(Objects::nonNull)
        .map(secret -> Base64.getDecoder().decode(secret.getData().get("receipt.json")))
        .map(json -> Serialization.unmarshal(new String(json, UTF_8), MEMBERS))
        .map(JobReceipt::of);
  }

  private static Resource<Runner> runner() {
    return TestCluster.client()
        .resources(Runner.class)
        .inNamespace("mandala-project-" + TinyModel.PROJECT)
        .withName(PROJECT.name());
  }
}
