package network.mandala.crds.runner;

import network.mandala.crds.metadata.LabelKeys;

/**
 * Labels and names of what is made for a Runner, by which others find it. The operator writes them.
 */
public final class RunnerLabels {
  @Deprecated public static final String RUNNER = LabelKeys.RUNNER;

  /** The value of {@link LabelKeys#COMPONENT} of the pods. */
  public static final String COMPONENT_RUNNER = "runner";

  /** The port of the pods and of the Service. */
  public static final int PORT = 8080;

  /**
   * The Secret beside the gateway with the API keys of servers elsewhere; its entries are {@link
   * #keyEntryOf}.
   */
  public static final String KEYS = "mandala-runner-keys";

  private RunnerLabels() {}

  /** The entry of {@link #KEYS} with the API key of a Runner. */
  public static String keyEntryOf(String namespace, String runner) {
    return namespace + "." + runner;
  }

  /** The name of the Deployment and of the Service of a Runner. */
  public static String nameOf(String runner) {
    return "runner-" + runner;
  }
}
