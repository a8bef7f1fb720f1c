package network.mandala.operator.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.UUID;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.InferenceJobCondition;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.crds.job.InferenceJobSpec;
import network.mandala.crds.job.InferenceJobStatus;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.Ledger;
import network.mandala.tenant.api.Jobs;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.service.TenantService;
import org.awaitility.Awaitility;

/** Somebody with a project, and money, who applies InferenceJobs. */
final class JobTenant {

  static final Duration SOON = Duration.ofSeconds(40);

  private final KubernetesClient client;
  private final Ledger ledger;
  private final String project;

  private JobTenant(KubernetesClient client, Ledger ledger, String project) {
    this.client = client;
    this.ledger = ledger;
    this.project = project;
  }

  /** The operations of the command line and the bridge. */
  Jobs jobs() {
    var service = new TenantService(client, FieldManager.CLI, "test", null, Clock.systemUTC());
    return new ProjectApi(service, project).jobs();
  }

  /** One that has a ledger's account, with what newcomers are welcomed with. */
  static JobTenant withProject(KubernetesClient client, Ledger ledger, String name) {
    var tenant = new JobTenant(client, ledger, name);
    var resource = new Project();
    resource.setMetadata(new ObjectMetaBuilder().withName(name).build());
    resource.setSpec(new ProjectSpec(null, null, null, null, null, null, null));
    client.resource(resource).fieldManager("test").forceConflicts().serverSideApply();
    Awaitility.await()
        .atMost(SOON)
        .until(
            () -> {
              var status = client.resources(Project.class).withName(name).get().getStatus();
              return status != null
                  && status.balance() != null
                  && StatusConditions.isTrue(status.conditions(), "NamespaceReady");
            });
    return tenant;
  }

  void cleanUp() {
    client.resources(Project.class).withName(project).delete();
  }

  String namespace() {
    return Namespaces.ofProject(project);
  }

  private String id() {
    return client.resources(Project.class).withName(project).get().getStatus().projectId();
  }

  long balance() {
    return ledger.accounts().balance(id()).value();
  }

  void credit(long satoshis) {
    ledger
        .journal()
        .credit(id(), Satoshis.of(satoshis), UUID.randomUUID().toString(), "a test", "ada");
  }

  /**
   * @param prompt see {@link PlayedRunner}
   * @param more YAML of the spec, in flow style, each entry with a comma before it
   */
  void apply(String name, String prompt, String more) {
    applySpec(
        name, "{model: tiny, maxTokens: 10, input: {text: \"%s\"}%s}".formatted(prompt, more));
  }

  void applySpec(String name, String spec) {
    var job = new InferenceJob();
    job.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace(namespace()).build());
    job.setSpec(
        client.getKubernetesSerialization().unmarshal("---\n" + spec, InferenceJobSpec.class));
    client.resource(job).fieldManager("test").forceConflicts().serverSideApply();
  }

  /** The pod of a job's program, when it is there. */
  Pod podOf(String job) {
    return Awaitility.await()
        .atMost(SOON)
        .until(
            () ->
                client
                    .pods()
                    .inNamespace(namespace())
                    .withLabel(LabelKeys.JOB, job)
                    .list()
                    .getItems()
                    .stream()
                    .filter(pod -> !pod.isMarkedForDeletion())
                    .findFirst()
                    .orElse(null),
            Objects::nonNull);
  }

  boolean hasProgram(String job) {
    return client.batch().v1().jobs().inNamespace(namespace()).withName(job + "-program").get()
        != null;
  }

  InferenceJob get(String name) {
    return client.resources(InferenceJob.class).inNamespace(namespace()).withName(name).get();
  }

  void delete(String name) {
    client.resources(InferenceJob.class).inNamespace(namespace()).withName(name).delete();
  }

  /** Waits until Ready gives a reason. */
  InferenceJobStatus await(String name, InferenceJobReason reason) {
    Awaitility.await()
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(50))
        .untilAsserted(
            () -> {
              var status = get(name).getStatus();
              assertThat(status).isNotNull();
              var ready =
                  StatusConditions.find(status.conditions(), InferenceJobCondition.READY.word())
                      .orElseThrow();
              assertThat(ready.getReason()).as(ready.getMessage()).isEqualTo(reason.word());
            });
    return get(name).getStatus();
  }

  String message(String name) {
    return StatusConditions.find(
            get(name).getStatus().conditions(), InferenceJobCondition.READY.word())
        .orElseThrow()
        .getMessage();
  }

  /** One entry of a Secret, as text; null when there is no such Secret. */
  String secret(String name, String key) {
    var secret = client.secrets().inNamespace(namespace()).withName(name).get();
    return secret == null
        ? null
        : new String(Base64.getDecoder().decode(secret.getData().get(key)), StandardCharsets.UTF_8);
  }
}
