package network.mandala.operator.build;

import static network.mandala.operator.build.BuildVolumes.grantMount;
import static network.mandala.operator.build.BuildVolumes.mount;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.TreeMap;

/**
 * The Job that downloads a model. It executes nothing that it downloads. A failed Job is kept as
 * the record of the failure.
 *
 * <p>Runners see prompts, and so cannot reach the internet. An init container would download the
 * model for every pod.
 */
public final class ModelFetchJob {

  static final String MODEL = "model";

  private static final String MAX_BYTES = "MANDALA_MODEL_BYTES";

  private ModelFetchJob() {}

  public static Job desired(ModelFetch model, BuildLimits ofBuilds) {
    var limits = ofBuilds.forModels(model.maxBytes());
    // It may need the proxy that package managers need.
    var variables = new TreeMap<>(limits.environment());
    variables.put("MANDALA_MODEL_URL", model.url());
    variables.put("MANDALA_MODEL_SHA256", model.sha256());
    if (model.isProjector()) {
      variables.put("MANDALA_MODEL_PROJECTOR", "true");
    }
    variables.put(MAX_BYTES, String.valueOf(model.maxBytes()));
    variables.put("MANDALA_TARGET_IMAGE", model.target());
    variables.put("MANDALA_REGISTRY_INSECURE", String.valueOf(limits.insecureRegistry()));
    if (limits.trustBundle()) {
      variables.put("SSL_CERT_FILE", BuildVolumes.TRUST_FILE);
    }
    var pod =
        BuildPod.confined(limits)
            .withContainers(
                BuildPod.restricted(MODEL, model.builderImage(), limits)
                    .withArgs(MODEL)
                    .withEnv(BuildVariables.asList(variables))
                    .addToVolumeMounts(mount("work", "/work"), grantMount())
                    .build())
            .withVolumes(BuildVolumes.common(model.jobName(), limits))
            .build();
    var job = BuildPod.job(model.metadata(), pod);
    job.getSpec().setTtlSecondsAfterFinished(null);
    return job;
  }

  /** Whether the Job was created with a lower size limit than the model has now. */
  public static boolean hasLowerLimit(Job job, ModelFetch model) {
    return job.getSpec().getTemplate().getSpec().getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .filter(variable -> MAX_BYTES.equals(variable.getName()))
        .anyMatch(variable -> Long.parseLong(variable.getValue()) < model.maxBytes());
  }
}
