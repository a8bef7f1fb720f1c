package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.runner.RunnerLabels;
import network.mandala.crds.spore.SporeLabels;

/** The labels, annotations and names that all of our objects carry. */
public final class Labels {

  /** The one field manager of the operator. */
  public static final String FIELD_MANAGER = "mandala-operator";

  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  public static final String MANDALA = "mandala";

  public static final String PROJECT = "mandala.network/project";
  public static final String AGENT = PodLabels.AGENT;
  public static final String SPORE = SporeLabels.SPORE;

  /** The InferenceJob that owns an object. */
  public static final String JOB = "mandala.network/job";

  /** The color of a spore's object: blue or green. */
  public static final String COLOUR = SporeLabels.COLOUR;

  /** The engine of a database object: postgres, mysql, mongo or redis. */
  public static final String DATABASE = PodLabels.DATABASE;

  public static final String RUNNER = RunnerLabels.RUNNER;

  /** A pod's role: one of the values below. */
  public static final String COMPONENT = PodLabels.COMPONENT;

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

  /** On backup pods that may reach a bucket, with the value true. */
  public static final String BUCKET = "mandala.network/bucket";

  /**
   * On database servers that ask for no password, with the value true. Only the network policies of
   * earlier releases select it, but removing it would restart those servers.
   */
  public static final String PASSWORDLESS = "mandala.network/passwordless";

  /** On an Agent that the operator made: the name of the Agent whose repository it is from. */
  public static final String PARENT = "mandala.network/parent";

  /** On the Agents of a preview: the name of its first one. */
  public static final String PREVIEW = Applications.PREVIEW;

  /** On the Agents and pods that run a fork's code, with the value true. */
  public static final String FORK = "mandala.network/fork";

  /** On pods that may reach the gateway, with the value true. */
  public static final String MODELS = "mandala.network/models";

  /** Set to true on the pods of spores that may reach the provider's collector. */
  public static final String TELEMETRY = "mandala.network/telemetry";

  /** Set to {@link #RESTRICTED} on pods without egress, whatever their project allows. */
  public static final String SANDBOX = "mandala.network/sandbox";

  public static final String RESTRICTED = "restricted";

  /**
   * Set to {@link #RESTRICTED} on the pods of an agent with spec.egress, and to {@link #PROXY} on
   * its proxy.
   */
  public static final String EGRESS = "mandala.network/egress";

  public static final String PROXY = "proxy";

  /** Label of pods, and annotation of their Deployment or revision: the ID of the release. */
  public static final String RELEASE = "mandala.network/release";

  /** Annotation: hash of what we last applied; see {@link Children}. */
  public static final String DESIRED_HASH = "mandala.network/desired-hash";

  /** Annotation of a claim or Secret that is kept after its removal. */
  public static final String RETAIN = "mandala.network/retain";

  /**
   * Annotation of a desired child that is not updated, but may be deleted and created again. Such a
   * Secret must not be immutable: the kubelet would stop watching it, and give new pods the old
   * value for as long as any pod on the node uses that name.
   */
  public static final String CREATE_ONCE = "mandala.network/create-once";

  /** Annotation of a resource that exists only to prove that reconciling works. */
  public static final String CANARY = "mandala.network/canary";

  /** Selects what the Project reconciler makes, and nothing that belongs to a workload. */
  public static final String PROJECT_CHILDREN_SELECTOR =
      String.join(
          ",",
          MANAGED_BY + "=" + MANDALA,
          PROJECT,
          "!" + AGENT,
          "!" + SPORE,
          "!" + RUNNER,
          "!" + JOB);

  /** Selects what the Agent reconciler makes. */
  public static final String AGENT_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + PROJECT + "," + AGENT;

  /** Selects what the Spore reconciler makes. */
  public static final String SPORE_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + PROJECT + "," + SPORE;

  /** Selects what the Runner reconciler makes. */
  public static final String RUNNER_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + PROJECT + "," + RUNNER;

  /** Selects what the InferenceJob reconciler makes. */
  public static final String JOB_CHILDREN_SELECTOR =
      MANAGED_BY + "=" + MANDALA + "," + PROJECT + "," + JOB;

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
    labels.put(PROJECT, project);
    return labels;
  }

  public static Map<String, String> ofAgent(String project, String agent) {
    var labels = ofProject(project);
    labels.put(AGENT, agent);
    return labels;
  }

  public static Map<String, String> ofJob(String project, String job) {
    var labels = ofProject(project);
    labels.put(JOB, job);
    return labels;
  }

  public static Map<String, String> ofSpore(String project, String spore) {
    var labels = ofProject(project);
    labels.put(SPORE, spore);
    return labels;
  }

  public static Map<String, String> ofRunner(String project, String runner) {
    var labels = ofProject(project);
    labels.put(RUNNER, runner);
    return labels;
  }
}
