package network.mandala.tenant.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.InferenceJobStatus;
import network.mandala.crds.job.JobPhase;
import network.mandala.crds.job.Mode;
import network.mandala.crds.job.Output;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.registry.Digest;
import network.mandala.tenant.api.Jobs;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.RequestedJob;
import network.mandala.tenant.api.view.JobOutput;

/** Submits jobs, and reads their results. */
record JobService(Scope scope) implements Jobs {
  private static final Set<JobPhase> ENDED =
      EnumSet.of(JobPhase.COMPLETED, JobPhase.FAILED, JobPhase.TIMED_OUT, JobPhase.CANCELLED);

  @Override
  public List<InferenceJob> list() {
    return scope.list(InferenceJob.class).stream()
        .sorted(Comparator.comparing(job -> job.getMetadata().getCreationTimestamp()))
        .toList();
  }

  @Override
  public InferenceJob get(String job) {
    return scope.get(InferenceJob.class, "job", job);
  }

  @Override
  public InferenceJob submit(String given, RequestedJob request) {
    var name = Objects.requireNonNullElseGet(given, RequestedJob::newName);
    if (scope.resource(InferenceJob.class, name).get() != null) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "there is a job %s already: give another --name, or none".formatted(name));
    }
    var prompt =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(scope.namespace())
            .withName(RequestedJob.secretOf(name))
            .endMetadata()
            .addToStringData(RequestedJob.KEY, request.prompt())
            .build();
    if (request.secret()) {
      // A job must not get another Secret of this name as its prompt.
      scope.client().resource(prompt).dryRun().create();
    }
    scope
        .manager()
        .apply(scope.client(), InferenceJob.class, scope.namespace(), name, request.spec(name));
    var job = get(name);
    if (request.secret()) {
      prompt.addOwnerReference(job);
      scope.client().resource(prompt).create();
    }
    return job;
  }

  @Override
  public InferenceJob cancel(String name) {
    var job = get(name);
    if (ENDED.contains(status(job).phase())) {
      throw new TenantError(ErrorCode.CONFLICT, "the job %s has ended already".formatted(name));
    }
    return scope.mergeSpec(job, Map.of("cancel", true));
  }

  @Override
  public JobOutput output(String name) {
    var job = get(name);
    var output = outputOf(job);
    var text = output.secret() == null ? null : text(job, output.secret());
    var digest =
        text == null
            ? new ArtifactRegistry(scope).outputDigest(output.artifact())
            : Digest.of(text.getBytes(UTF_8));
    return new JobOutput(text, digest.value().substring("sha256:".length()));
  }

  private String text(InferenceJob job, String secret) {
    var results = new JobResults(scope, job);
    return ENDED.contains(status(job).phase())
        ? results.read(secret, "output")
        : results
            .partOfSession(ReadRequests.OUTPUT_SO_FAR)
            .orElseThrow(() -> missing("output yet", job));
  }

  void download(String name, OutputStream out) {
    var artifact = outputOf(get(name)).artifact();
    TenantError.require(artifact != null, "the output is text: read it with job.output");
    new ArtifactRegistry(scope).pullOutput(artifact, out);
  }

  @Override
  public String receipt(String name, Integer window) {
    var job = get(name);
    if (window != null) {
      TenantError.require(
          job.getSpec().mode() == Mode.SESSION,
          "job %s is no session, and has no windows: leave --window out".formatted(name));
      TenantError.require(window >= 1, "windows are counted from 1");
      return new JobResults(scope, job)
          .partOfSession(ReadRequests.windowReceipt(window))
          .orElseThrow(() -> missing("receipt of window " + window, job));
    }
    var receipt = status(job).receipt();
    if (receipt == null || receipt.secret() == null) {
      throw missing("receipt", job);
    }
    return new JobResults(scope, job).read(receipt.secret(), "receipt.json");
  }

  private static Output outputOf(InferenceJob job) {
    return Optional.ofNullable(status(job).output()).orElseThrow(() -> missing("output", job));
  }

  private static InferenceJobStatus status(InferenceJob job) {
    return Objects.requireNonNullElseGet(job.getStatus(), InferenceJobStatus::empty);
  }

  private static TenantError missing(String what, InferenceJob job) {
    return new TenantError(
        ErrorCode.CONFLICT,
        "there is no %s: %s"
            .formatted(
                what,
                StatusConditions.find(status(job).conditions(), "Ready")
                    .map(StatusConditions::describe)
                    .orElse("waiting for the operator to see the job")));
  }
}
