package network.mandala.admin.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import network.mandala.cli.model.Models;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.crds.job.InferenceJobStatus;
import network.mandala.crds.job.JobPhase;
import network.mandala.crds.runner.RunnerReason;
import network.mandala.crds.runner.RunnerStatus;
import network.mandala.model.BigramModel;
import network.mandala.tenant.api.request.RequestedJob;
import network.mandala.tenant.api.request.RequestedRunner;

/** Serves the test model and asks it. The project is not shared, so no tenant sees the model. */
record ModelCheck(Tenant tenant, Models models, Diagnosis diagnosis, Waiter waiter) {
  private static final String NAME = "model";
  private static final int MAX_TOKENS = 8;

  String run() {
    var project = tenant.project();
    // A shared Runner must not answer in its place.
    var modelId = project.name();
    var pushed = upload();
    project
        .runners()
        .apply(
            NAME,
            new RequestedRunner(
                pushed.backend(),
                modelId,
                pushed.source(),
                pushed.sha256(),
                "100m",
                "512Mi",
                null,
                null,
                null,
                null,
                null,
                null));
    waiter.await(this::runner);
    var request = new RequestedJob(modelId, null, "An agent", false, MAX_TOKENS, null, null, null);
    var job = project.jobs().submit(null, request).getMetadata().getName();
    return waiter.await(() -> job(job));
  }

  private Models.Pushed upload() {
    try {
      var file = tenant.createFolder().resolve("test.gguf");
      BigramModel.write(file);
      return models.push(file, tenant.project().name(), NAME);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Verdict runner() {
    var status = Optional.ofNullable(tenant.project().runners().get(NAME).getStatus());
    return tenant.readiness(
        NAME, RunnerReason.class, status.orElseGet(RunnerStatus::empty).conditions());
  }

  private Verdict job(String name) {
    var status =
        Optional.ofNullable(tenant.project().jobs().get(name).getStatus())
            .orElseGet(InferenceJobStatus::empty);
    return status.phase() == JobPhase.COMPLETED
        ? new Verdict.Passed("a GGUF model was uploaded and served, and completed a job")
        : diagnosis.ofStatus(InferenceJobReason.class, status.conditions(), List.of());
  }
}
