package network.mandala.tenant.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/**
 * Reads a job's output and receipts. Neither tenants nor the bridge may read Secrets, so the
 * operator copies these to the registry when it is asked.
 */
record JobResults(Scope scope, InferenceJob job) {
  /** An entry of a finished job's Secret. */
  String read(String secret, String key) {
    return Scope.unlessForbidden(
            () ->
                Optional.ofNullable(scope.resource(Secret.class, secret).get())
                    .map(found -> found.getData().get(key))
                    .map(data -> new String(Base64.getDecoder().decode(data), UTF_8))
                    .orElseThrow(
                        () ->
                            new TenantError(
                                ErrorCode.NOT_FOUND,
                                "Secret %s of project %s is not there"
                                    .formatted(secret, scope.project()))))
        .or(() -> copy(key))
        .orElseGet(
            () -> {
              request(scope.clock().instant().toString());
              return Scope.poll(() -> copy(key)).orElseThrow(this::unanswered);
            });
  }

  /**
   * Empty if the session has not come so far. An earlier copy may be outdated, so it always asks.
   */
  Optional<String> partOfSession(String key) {
    request(key + "@" + scope.clock().instant());
    var name = job.getMetadata().getName();
    var answer =
        Scope.poll(
            () ->
                Optional.of(scope.get(InferenceJob.class, "job", name))
                    .map(now -> now.getMetadata().getAnnotations().get(ResourceAnnotations.EXPORT))
                    .filter(ReadRequests.EXPORTED::equals));
    if (answer.isEmpty()) {
      throw unanswered();
    }
    return copy(key);
  }

  private void request(String value) {
    scope.annotate(job, Map.of(ResourceAnnotations.EXPORT, value));
  }

  private Optional<String> copy(String key) {
    var artifact =
        ReadRequests.jobRepository(scope.project(), job.getMetadata().getName())
            + ":"
            + ReadRequests.exportTag(job, key);
    return TenantError.ifFound(
        () -> {
          var bytes = new ByteArrayOutputStream();
          new ArtifactRegistry(scope).pullOutput(artifact, bytes);
          return bytes.toString(UTF_8);
        });
  }

  private TenantError unanswered() {
    return new TenantError(
        ErrorCode.UNAVAILABLE,
        "the operator has not handed out the result of job %s: try again"
            .formatted(job.getMetadata().getName()));
  }
}
