package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.runner.RunnerLabels;
import network.mandala.crds.spore.SporeLabels;

/** The labels, annotations and names that all of our objects carry. */
public final class Labels {

  /** The one field manager of the operator. */
  public static final String FIELD_MANAGER = "mandala-operator";

  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  public static final String MANDALA = "mandala";

  public static final String COMPONENT_AGENT = PodLabels.COMPONENT_AGENT;
  public static final String COMPONENT_SPORE = SporeLabels.COMPONENT_SPORE;
  public static final String COMPONENT_BUILD = PodLabels.COMPONENT_BUILD;
  public static final String COMPONENT_FRONTEND = PodLabels.COMPONENT_FRONTEND;

  public static final String COMPONENT_RUNNER = RunnerLabels.COMPONENT_RUNNER;

  /** The program of an InferenceJob. */
  public static final String COMPONENT_PROGRAM = "program";

  /** The server of a database. */
  public static final String COMPONENT_DATABASE = PodLabels.COMPONENT_DATABASE;

  /** A database backup or restore. */
  public static final String COMPONENT_DATABASE_JOB = PodLabels.COMPONENT_DATABASE_JOB;

  /** The value of {@link LabelKeys#SANDBOX} or {@link LabelKeys#EGRESS} on a confined pod. */
  public static final String RESTRICTED = "restricted";

  /** The value of {@link LabelKeys#EGRESS} on the pods of an egress proxy. */
  public static final String PROXY = "proxy";

  /** Selects what the Project reconciler makes, and nothing that belongs to a workload. */
  public static final String PROJECT_CHILDREN_SELECTOR =
      String.join(
          ",",
          MANAGED_BY + "=" + MANDALA,
          LabelKeys.PROJECT,
          "!" + LabelKeys.AGENT,
          "!" + LabelKeys.SPORE,
          "!" + LabelKeys.RUNNER,
          "!" + LabelKeys.JOB);

  /** Selects what the Agent reconciler makes. */
  public static final String AGENT_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + LabelKeys.PROJECT + "," + LabelKeys.AGENT;

  /** Selects what the Spore reconciler makes. */
  public static final String SPORE_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + LabelKeys.PROJECT + "," + LabelKeys.SPORE;

  /** Selects what the Runner reconciler makes. */
  public static final String RUNNER_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + LabelKeys.PROJECT + "," + LabelKeys.RUNNER;

  /** Selects what the InferenceJob reconciler makes. */
  public static final String JOB_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + LabelKeys.PROJECT + "," + LabelKeys.JOB;

  private Labels() {}

  /** The value of an annotation; empty if it is not set. */
  public static String annotation(HasMetadata object, String key) {
    var annotations = object.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(key, "");
  }

  /** The value of a label; empty if it is not set. */
  public static String label(HasMetadata object, String key) {
    var labels = object.getMetadata().getLabels();
    return labels == null ? "" : labels.getOrDefault(key, "");
  }

  public static Map<String, String> ofProject(String project) {
    var labels = new TreeMap<String, String>();
    labels.put(MANAGED_BY, MANDALA);
    labels.put(LabelKeys.PROJECT, project);
    return labels;
  }

  public static Map<String, String> ofAgent(String project, String agent) {
    var labels = ofProject(project);
    labels.put(LabelKeys.AGENT, agent);
    return labels;
  }

  public static Map<String, String> ofJob(String project, String job) {
    var labels = ofProject(project);
    labels.put(LabelKeys.JOB, job);
    return labels;
  }

  public static Map<String, String> ofSpore(String project, String spore) {
    var labels = ofProject(project);
    labels.put(LabelKeys.SPORE, spore);
    return labels;
  }

  public static Map<String, String> ofRunner(String project, String runner) {
    var labels = ofProject(project);
    labels.put(LabelKeys.RUNNER, runner);
    return labels;
  }
}
