package network.mandala.operator.database;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.DatabaseAuthentication;
import network.mandala.crds.agent.DatabaseBackup;
import network.mandala.crds.agent.Retain;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Labels;

/**
 * One database of one agent: everything that its objects are made from.
 *
 * @param runtimeClassName of all pods of the project; empty: the default
 * @param stopped no server is to run
 * @param rotation the Secret's rotation request; may be empty
 * @param restored the restore that requires a restart; may be empty
 * @param version null for other engines
 */
public record DatabaseInput(
    String project,
    String namespace,
    String agent,
    DatabaseEngine engine,
    Database spec,
    OperatorConfig.Images images,
    String runtimeClassName,
    boolean stopped,
    String rotation,
    String restored,
    Claims claims,
    PostgresVersion version) {

  /**
   * The names of its claims.
   *
   * @param importsDump whether the data volume was restored as a dump
   * @param liveBackups the claim for backups; null if there is none yet
   */
  public record Claims(String data, String backups, boolean importsDump, AgentClaim liveBackups) {}

  /** Of the StatefulSet, the Service, the Secret and the volume: {@code hello-mysql}. */
  public String name() {
    return name(agent, engine);
  }

  public static String name(String agent, DatabaseEngine engine) {
    return agent + "-" + engine.word();
  }

  DatabaseBackup backup() {
    return spec.backup() == null ? DatabaseBackup.standard() : spec.backup();
  }

  String image() {
    return engine.image(images, version);
  }

  boolean isPasswordless() {
    return spec.authentication() == DatabaseAuthentication.NONE;
  }

  Quantity memory() {
    return memory(engine, spec);
  }

  static Quantity memory(DatabaseEngine engine, Database spec) {

    return Quantity.parse(spec.memory() == null ? engine.defaultMemory() : spec.memory());
  }

  /** The billed CPU request; zero while stopped. */
  public BigDecimal guaranteedCores() {
    return stopped ? BigDecimal.ZERO : DatabasePod.CPU.getNumericalAmount();
  }

  /** The billed memory request; zero while stopped. */
  public BigDecimal guaranteedBytes() {
    return stopped ? BigDecimal.ZERO : memory().getNumericalAmount();
  }

  /** Labels of the server's pod and of everything that belongs to it. */
  Map<String, String> labels(String component) {
    var labels = Labels.ofAgent(project, agent);
    labels.put(LabelKeys.COMPONENT, component);
    labels.put(LabelKeys.DATABASE, engine.word());
    return labels;
  }

  Map<String, String> selector() {
    return new TreeMap<>(
        Map.of(
            LabelKeys.AGENT,
            agent,
            LabelKeys.COMPONENT,
            Labels.COMPONENT_DATABASE,
            LabelKeys.DATABASE,
            engine.word()));
  }

  ObjectMeta metadata(String objectName, String component) {
    return new ObjectMetaBuilder()
        .withName(objectName)
        .withNamespace(namespace)
        .withLabels(labels(component))
        .build();
  }

  /** Marks the volume as retained if the spec says so. */
  ObjectMeta volumeMetadata(String objectName, String component) {
    var metadata = metadata(objectName, component);
    if (spec.retain() == Retain.KEEP) {
      metadata.setAnnotations(new TreeMap<>(Map.of(ObjectAnnotations.RETAIN, "true")));
    }
    return metadata;
  }
}
