package network.mandala.bridge.deploy;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.bridge.log.JdbiProjectLogs;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.identity.HexId;

/** Opens deployments and lists them. */
public final class Deployments {

  private final JdbiDeployments store;
  private final UploadAddress addresses;
  private final JdbiProjectLogs logs;
  private final Duration life;
  private final SecureRandom random;
  private final Clock clock;

  /**
   * @param life how long a deployment takes an upload
   */
  public Deployments(
      JdbiDeployments store,
      UploadAddress addresses,
      JdbiProjectLogs logs,
      Duration life,
      SecureRandom random,
      Clock clock) {
    this.store = store;
    this.addresses = addresses;
    this.logs = logs;
    this.life = life;
    this.random = random;
    this.clock = clock;
  }

  /**
   * A deployment that awaits its upload.
   *
   * @param url whoever has it may upload
   */
  public record Opened(ReleaseRequest deployment, String url) {}

  public Opened open(Project project, String caller) {

    return open(project, caller, HexId.random(random));
  }

  /** Idempotent: the same key gives the same deployment. */
  public Opened openOnce(Project project, String caller, String key) {
    var id = HexId.derive("mandala deployment", project.getMetadata().getName(), caller, key);
    return store
        .find(id)
        .map(found -> new Opened(found, addresses.of(id)))
        .orElseGet(() -> open(project, caller, id));
  }

  private Opened open(Project project, String caller, String id) {
    var now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    var deployment =
        new ReleaseRequest(
            id,
            project.getMetadata().getName(),
            caller,
            now,
            now.plus(life),
            DeploymentState.OPEN,
            null);
    store.add(deployment);
    logs.add(deployment.project(), Optional.of(deployment.id()), "Deployment started");
    return new Opened(deployment, addresses.of(deployment.id()));
  }

  /** Newest first. */
  public List<ReleaseRequest> list(Project project) {
    return store.of(project.getMetadata().getName());
  }

  /**
   * Records a push that {@code write} applies, so that it supersedes earlier uploads and older
   * clients see it.
   */
  public Agent record(
      String project,
      String caller,
      RequestedAgent requested,
      Function<Map<String, String>, Agent> write) {
    var id = HexId.random(random);
    var agent =
        write.apply(
            Map.of(
                ResourceAnnotations.DEPLOYMENT,
                id,
                ResourceAnnotations.DEPLOYMENT_SOURCE,
                DeployedAgents.source(requested)));
    var now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    store.add(
        new ReleaseRequest(id, project, caller, now, now.plus(life), DeploymentState.OPEN, null));
    store.accept(id, requested, DeploymentState.APPLIED);
    return agent;
  }
}
