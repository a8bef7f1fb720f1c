package network.mandala.bridge.upload;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mandala.bridge.deploy.DeploymentApplier;
import network.mandala.bridge.deploy.ExpectedHosts;
import network.mandala.bridge.deploy.JdbiDeployments;
import network.mandala.bridge.deploy.ReleaseRequest;
import network.mandala.bridge.deploy.RequestedAgent;
import network.mandala.bridge.environment.Environments;
import network.mandala.bridge.log.JdbiProjectLogs;
import network.mandala.bridge.project.CustomHosts;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.registry.artifact.Limits;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.service.Scratch;
import network.mandala.tenant.service.data.DataGuard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts uploads. They are stored in the registry and database, so any replica can apply them.
 *
 * <p>One conditional update accepts an upload, which can be repeated until then. The last accepted
 * one wins, and the registry's cleanup removes the others.
 */
public final class Uploads implements Scratch {
  private static final Logger log = LoggerFactory.getLogger(Uploads.class);

  private final UploadAuthorizer authorizer;
  private final UploadFolder folder;
  private final ArtifactReader reader;
  private final SourceRegistry registry;
  private final Environments environments;
  private final JdbiDeployments deployments;
  private final DeploymentApplier applier;
  private final JdbiProjectLogs logs;
  private final Hosts hosts;
  private final Semaphore permits;
  private final Limits sourceLimits;

  /**
   * The inputs for predicting a deployment's host names.
   *
   * @param domain base name of all hosts
   */
  public record Hosts(String domain, ProjectStore projects, CustomHosts custom) {}

  /**
   * @throws IOException if there is no folder for uploads
   */
  public Uploads(
      UploadSettings settings,
      UploadAuthorizer authorizer,
      SourceRegistry registry,
      Environments environments,
      JdbiDeployments deployments,
      DeploymentApplier applier,
      JdbiProjectLogs logs,
      Hosts hosts)
      throws IOException {
    this.authorizer = authorizer;
    this.folder = new UploadFolder(settings.folder(), settings.mostBytes(), settings.time());
    this.reader = new ArtifactReader(settings.limits());
    this.registry = registry;
    this.environments = environments;
    this.deployments = deployments;
    this.applier = applier;
    this.logs = logs;
    this.hosts = hosts;
    this.sourceLimits = settings.limits();
    this.permits = new Semaphore(settings.atOnce());
    folder.prepare();
  }

  /**
   * The checks before the body is read.
   *
   * @param length as announced
   */
  UploadAuthorizer.Admitted admit(String id, String signature, OptionalLong length) {
    return authorizer.admit(id, signature, length);
  }

  /**
   * @param length as announced
   * @param serviceName of a manifest of version 2.0; empty: none was named
   * @throws Refusal if it is not accepted; then it may be tried again
   */
  Accepted take(
      UploadAuthorizer.Admitted admitted,
      String serviceName,
      DataGuard.Intent data,
      InputStream body,
      OptionalLong length) {
    acquire();
    try (var file = folder.receive(body, length)) {
      return accept(admitted, file, serviceName, data);
    } catch (Refusal refusal) {
      publish(admitted.deployment(), "Upload not accepted: " + refusal.error());
      throw refusal;
    } finally {
      permits.release();
    }
  }

  private Accepted accept(
      UploadAuthorizer.Admitted admitted,
      UploadedFile file,
      String serviceName,
      DataGuard.Intent data) {
    var deployment = admitted.deployment();
    var artifact = reader.read(file.path(), admitted.project(), serviceName);
    var requested = requested(admitted.project(), artifact, file);
    applier.requireAdmissible(admitted.project(), requested);
    applier
        .admitData(admitted.project(), requested, data)
        .ifPresent(note -> publish(deployment, note));
    if (!deployments.accept(deployment.id(), requested)) {
      throw UploadAuthorizer.alreadyAccepted();
    }
    publish(deployment, "Upload accepted: " + requested.content());
    artifact.notes().forEach(note -> publish(deployment, note));
    finish(deployment.id());
    return accepted(admitted, artifact, requested);
  }

  private Accepted accepted(
      UploadAuthorizer.Admitted admitted, Artifact artifact, RequestedAgent requested) {
    var project = admitted.project();
    return new Accepted(
        admitted.deployment(),
        artifact.isProgram(),
        ExpectedHosts.of(hosts.domain, project, requested, neighbors(project)),
        hosts.custom.of(project.getMetadata().getName()),
        artifact.notes());
  }

  /** Best effort: the upload is already accepted, and only the predicted host depends on this. */
  private List<Agent> neighbors(Project project) {
    try {
      return hosts.projects.agents(project);
    } catch (KubernetesClientException e) {
      log.warn("The agents of {} cannot be read now: {}", project.getMetadata().getName(), e);
      return List.of();
    }
  }

  private RequestedAgent requested(Project project, Artifact artifact, UploadedFile file) {
    var service = artifact.service();
    var spec =
        service.fieldsOfAgent(
            service.name(), service.needsSource() ? stored(project, artifact, file) : "");
    environments
        .ofManifest(project, service.environment())
        .ifPresent(name -> spec.put("envFrom", List.of(Map.of("secretRef", Map.of("name", name)))));
    return new RequestedAgent(service.name(), file.content().value(), spec);
  }

  private String stored(Project project, Artifact artifact, UploadedFile file) {
    if (artifact.added().isEmpty()) {
      return registry.store(project, artifact.service().name(), file.path(), file.content());
    }
    try (var more = folder.with(file, artifact.added())) {
      return registry.store(project, artifact.service().name(), more.path(), more.content());
    }
  }

  /** A failure here is retried in the background. */
  private void finish(String id) {
    try {
      deployments.find(id).ifPresent(applier::finish);
    } catch (KubernetesClientException | Refusal e) {
      log.warn("Deployment {} will be retried: {}", id, e.getMessage());
    }
  }

  private void publish(ReleaseRequest deployment, String message) {
    logs.add(deployment.project(), Optional.of(deployment.id()), message);
  }

  /**
   * Refuses a blob before it is sent. A model or a layer may be as large as the project's storage
   * quota.
   */
  public void requireSize(Project project, Blob blob) {
    long mostBytes =
        blob.kind() == Blob.Kind.MODEL || blob.kind() == Blob.Kind.LAYER
            ? Quantity.parse(project.getSpec().quota().storage()).getNumericalAmount().longValue()
            : folder.mostBytes();
    if (blob.sizeBytes() > mostBytes) {
      throw Refusal.of(
          413,
          "The upload has %d bytes, and this provider takes at most %d: %s"
              .formatted(
                  blob.sizeBytes(),
                  mostBytes,
                  blob.kind() == Blob.Kind.MODEL
                      ? "use a smaller model, or ask the provider to raise the project's spec.quota.storage"
                      : blob.kind() == Blob.Kind.LAYER
                          ? "ask the provider to raise the project's spec.quota.storage"
                          : "leave data and build outputs out with a .mandalaignore file, or ask the provider to raise bridge.upload.mostMebibytes"));
    }
  }

  /** Passes a blob on. A source is checked against the limits first; others are not held here. */
  public void pass(Blob blob, InputStream body, Consumer<Supplier<InputStream>> store) {
    acquire();
    try {
      if (blob.kind() != Blob.Kind.SOURCE) {
        store.accept(() -> folder.timed(body));
        return;
      }
      try (var file = folder.receive(body, OptionalLong.of(blob.sizeBytes()));
          var content = Files.newInputStream(file.path())) {
        reader.inspect(file.path());
        store.accept(() -> content);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      permits.release();
    }
  }

  /** Lends a folder for a source. It counts as an upload, which bounds the disk space. */
  @Override
  public <T> T use(Scratch.Work<T> work) throws IOException {
    acquire();
    try {
      return Scratch.in(folder.newFolder(), sourceLimits, work);
    } finally {
      permits.release();
    }
  }

  private void acquire() {
    if (!permits.tryAcquire()) {
      throw new Refusal(
          Reply.error(503, "Too many uploads are in progress; try again")
              .with("retry-after", "10"));
    }
  }
}
