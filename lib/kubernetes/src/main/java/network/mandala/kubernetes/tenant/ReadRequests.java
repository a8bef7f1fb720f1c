package network.mandala.kubernetes.tenant;

import network.mandala.crds.job.InferenceJob;

/**
 * Annotations that ask the operator for something that only it can read. A new value asks again.
 */
public final class ReadRequests {
  /**
   * On an Agent. The answer is the ConfigMap {@link #metricsName}, whose key {@code request}
   * repeats the value.
   */
  public static final String MEASURE = "mandala.network/measure";

  /**
   * On a finished InferenceJob. Its Secrets are copied to the registry, under {@link #exportTag}.
   */
  public static final String EXPORT = "mandala.network/export";

  private ReadRequests() {}

  public static String metricsName(String agent) {
    return agent + "-metrics";
  }

  /** Not a valid agent's repository, so it cannot collide. */
  public static String jobRepository(String project, String job) {
    return project + "/job_outputs/" + job;
  }

  /** For the key {@code output} or {@code receipt.json}. */
  public static String exportTag(InferenceJob job, String key) {
    return key + "-" + job.getMetadata().getUid();
  }
}
