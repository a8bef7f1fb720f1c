package network.mandala.kubernetes.tenant;

import network.mandala.crds.agent.Agent;
import network.mandala.crds.job.InferenceJob;

/** Where the operator puts its answers when a client asks for something that only it can read. */
public final class ReadRequests {
  /** Replaces an export's request when it is answered. */
  public static final String EXPORTED = "done";

  public static final String OUTPUT_SO_FAR = "output-so-far";

  private ReadRequests() {}

  public static String metricsName(String agent) {
    return agent + "-metrics";
  }

  /** An answer holds for one spec and one serving release. */
  public static String variablesKey(Agent agent) {
    return "variables-%d-%s"
        .formatted(
            agent.getMetadata().getGeneration(),
            agent.getStatus() == null ? null : agent.getStatus().release());
  }

  /** Not a valid agent's repository, so it cannot collide. */
  public static String jobRepository(String project, String job) {
    return project + "/job_outputs/" + job;
  }

  /** The key of the receipt of a session's window, counted from 1. */
  public static String windowReceipt(int window) {
    return "receipt-%05d.json".formatted(window);
  }

  /** For the key {@code output}, {@code receipt.json} or a part of a session. */
  public static String exportTag(InferenceJob job, String key) {
    return key + "-" + job.getMetadata().getUid();
  }
}
