package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Project;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a resource's desired children server-side, and writes only those that differ.
 * Thread-safe.
 *
 * <p>A child differs if a desired field has another value ({@link Drift}), or if the hash of the
 * desired object has changed, which detects removed fields. Jobs, revisions and immutable Secrets
 * are created once, so their names must change with their content. See also {@link
 * ObjectAnnotations#CREATE_ONCE}.
 *
 * <p>Every child must carry our {@link Labels}. A claim or a retained Secret gets no owner and is
 * never deleted. One in another namespace gets no owner either, because the garbage collector would
 * delete it; the owner's cleanup must do that.
 */
public final class Children {

  private static final Logger log = LoggerFactory.getLogger(Children.class);

  /** The revision of an empty store. */
  private static final String NO_OBJECTS_VERSION = "1";

  private static final int NEW_SERVICES_AT_ONCE = 4;

  private final KubernetesClient client;
  private final MeterRegistry metrics;
  private final NetworkWait networkWait;
  private final RecentChecks checks = new RecentChecks();
  private final Semaphore newServices = new Semaphore(NEW_SERVICES_AT_ONCE, true);

  public Children(KubernetesClient client, MeterRegistry metrics, NetworkWait networkWait) {
    this.client = client;
    this.metrics = metrics;
    this.networkWait = networkWait;
  }

  /**
   * One pass: applies {@code desired} in its order, then deletes our children of {@code kinds} that
   * are not desired.
   *
   * @param kinds every kind that may have to be deleted here; the controller has an event source
   *     for each of them and for each kind in {@code desired}
   * @throws UserFixableException when an object of a desired name exists and is not ours
   */
  public <P extends HasMetadata> void apply(
      P primary,
      Context<P> context,
      Collection<? extends HasMetadata> desired,
      Set<Class<? extends HasMetadata>> kinds) {
    var pass = new Pass<>(primary, context);
    desired.forEach(pass::apply);
    for (var kind : kinds) {
      pass.deleteUndesired(kind, desired);
    }
  }

  private final class Pass<P extends HasMetadata> {
    private final P primary;
    private final Context<P> context;
    private final OwnerReference owner;
    private final Map<Class<?>, Map<ResourceID, HasMetadata>> live = new HashMap<>();

    Pass(P primary, Context<P> context) {
      this.primary = primary;
      this.context = context;
      this.owner =
          new OwnerReferenceBuilder()
              .withApiVersion(primary.getApiVersion())
              .withKind(primary.getKind())
              .withName(primary.getMetadata().getName())
              .withUid(primary.getMetadata().getUid())
              .withController(true)
              .withBlockOwnerDeletion(true)
              .build();
    }

    <R extends HasMetadata> void apply(R child) {
      @SuppressWarnings("unchecked")
      var kind = (Class<R>) child.getClass();
      var seen = live(kind).get(ResourceID.fromResource(child));
      if (seen == null) {
        if (createIfAbsent(kind, child)) {
          return;
        }
        seen = client.resource(child).get();
        if (seen != null && !isOurs(seen, child)) {
          throw new UserFixableException(
              Fault.NAME_TAKEN,
              "%s exists and does not belong to %s %s: delete or rename one of them."
                  .formatted(where(child), primary.getKind(), primary.getMetadata().getName()));
        }
      }
      if (seen != null && seen.isMarkedForDeletion()) {
        return;
      }
      if (seen != null && ForkLabel.needsReplacement(primary, seen)) {
        // The version keeps a late cache from deleting its successor.
        client.resource(seen).lockResourceVersion(seen.getMetadata().getResourceVersion()).delete();
        count(child, "delete");
        log.info("Deleted {}: its pods lack the label of a fork", where(child));
        return;
      }
      if (seen != null && isMadeOnce(child)) {
        return;
      }
      prepare(child);
      if (seen == null) {
        create(kind, child, child.getMetadata().getResourceVersion());
        return;
      }
      networkWait.keepImage(
          child, seen, (wanted, running) -> Drift.between(asMap(wanted), asMap(running)).isEmpty());
      if (!checks.hasPassed(child, seen)) {
        update(kind, child, seen);
      }
    }

    private <R extends HasMetadata> void update(Class<R> kind, R child, HasMetadata seen) {
      var desired = asMap(child);
      var hash = Hashes.of(desired);
      child.getMetadata().getAnnotations().put(ObjectAnnotations.DESIRED_HASH, hash);
      var differences = Drift.between(desired, asMap(seen));
      var lastApplied = seen.getMetadata().getAnnotations().get(ObjectAnnotations.DESIRED_HASH);
      if (differences.isEmpty() && hash.equals(lastApplied)) {
        passed(child, seen);
        return;
      }
      var written = write(child);
      remember(kind, written, seen);
      passed(child, written);
      count(child, "update");
      log.info(
          "Updated {}: {}",
          where(child),
          differences.isEmpty() ? "fields are no longer desired" : differences);
    }

    /** A cached object may be desired as it is, and must then keep its annotation. */
    private void passed(HasMetadata child, HasMetadata seen) {
      if (child.getMetadata().getResourceVersion() == null && !isMadeOnce(child)) {
        child.getMetadata().getAnnotations().remove(ObjectAnnotations.DESIRED_HASH);
        checks.passed(child, seen);
      }
    }

    /**
     * Saves the read that would show the name to be free. An apply with a resource version that no
     * object has creates a missing object, and fails with a conflict on any existing one.
     */
    private <R extends HasMetadata> boolean createIfAbsent(Class<R> kind, R child) {
      var metadata = child.getMetadata();
      if (metadata.getUid() != null || metadata.getResourceVersion() != null) {
        return false;
      }
      prepare(child);
      try {
        create(kind, child, NO_OBJECTS_VERSION);
        return true;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
          throw e;
        }
        return false;
      }
    }

    private <R extends HasMetadata> void create(Class<R> kind, R child, String version) {
      var metadata = child.getMetadata();
      var given = metadata.getResourceVersion();
      metadata.getAnnotations().put(ObjectAnnotations.DESIRED_HASH, Hashes.of(asMap(child)));
      metadata.setResourceVersion(version);
      R written;
      try {
        written = child instanceof Service ? writeNewService(child) : write(child);
      } finally {
        metadata.setResourceVersion(given);
        metadata.getAnnotations().remove(ObjectAnnotations.DESIRED_HASH);
      }
      remember(kind, written, null);
      passed(child, written);
      count(child, "create");
      log.info("Created {}", where(child));
    }

    void deleteUndesired(
        Class<? extends HasMetadata> kind, Collection<? extends HasMetadata> desired) {
      var wanted =
          desired.stream()
              .filter(kind::isInstance)
              .map(ResourceID::fromResource)
              .collect(Collectors.toSet());
      for (var child : live(kind).values()) {
        if (!wanted.contains(ResourceID.fromResource(child))
            && (hasOwner(child) || isElsewhere(child))
            && !child.isMarkedForDeletion()) {
          client.resource(child).delete();
          count(child, "delete");
          log.info("Deleted {}: no longer desired", where(child));
        }
      }
    }

    private <R extends HasMetadata> Map<ResourceID, HasMetadata> live(Class<R> kind) {
      return live.computeIfAbsent(
          kind,
          k ->
              context
                  .getSecondaryResourcesAsStream(kind)
                  .collect(Collectors.toMap(ResourceID::fromResource, Function.identity())));
    }

    /** From the controller's own cache, so that it is the project that the plan was made for. */
    private Optional<Project> project(String name) {
      for (var source : context.eventSourceRetriever().getEventSourcesFor(Project.class)) {
        if (source instanceof InformerEventSource<Project, P> informer) {
          return informer.get(new ResourceID(name));
        }
      }
      return Optional.ofNullable(client.resources(Project.class).withName(name).get());
    }

    /** By owner reference, or by labels if an earlier owner had the same name. */
    private boolean isOurs(HasMetadata object, HasMetadata desired) {
      var labels = object.getMetadata().getLabels();
      return hasOwner(object)
          || (labels != null
              && Labels.MANDALA.equals(labels.get(Labels.MANAGED_BY))
              && labels.entrySet().containsAll(desired.getMetadata().getLabels().entrySet()));
    }

    private boolean hasOwner(HasMetadata object) {
      return object.getMetadata().getOwnerReferences().stream()
          .anyMatch(reference -> owner.getUid().equals(reference.getUid()));
    }

    private boolean isElsewhere(HasMetadata child) {
      var home = primary.getMetadata().getNamespace();
      return home != null && !home.equals(child.getMetadata().getNamespace());
    }

    private void prepare(HasMetadata child) {
      var metadata = child.getMetadata();
      var annotations = new TreeMap<String, String>();
      if (metadata.getAnnotations() != null) {
        annotations.putAll(metadata.getAnnotations());
      }
      metadata.setAnnotations(annotations);
      metadata.setOwnerReferences(
          child instanceof PersistentVolumeClaim
                  || annotations.containsKey(ObjectAnnotations.RETAIN)
                  || isElsewhere(child)
              ? List.of()
              : List.of(owner));
      ForkLabel.inherit(primary, child);
      networkWait.prepend(child);
      GpuPod.hideUnrequested(child);
      NodePlacement.confine(child, this::project);
    }

    /** Lets the next pass see our own write, and spares the event that it causes. */
    private <R extends HasMetadata> void remember(Class<R> kind, R written, HasMetadata before) {
      written.getMetadata().setManagedFields(null);
      for (var source : context.eventSourceRetriever().getEventSourcesFor(kind)) {
        if (source instanceof InformerEventSource<R, P> informer) {
          var id = ResourceID.fromResource(written);
          if (before == null) {
            informer.handleRecentResourceCreate(id, written);
          } else {
            informer.handleRecentResourceUpdate(id, written, kind.cast(before));
          }
        }
      }
    }
  }

  private <R extends HasMetadata> R write(R child) {
    return client
        .resource(child)
        .fieldManager(Labels.FIELD_MANAGER)
        .forceConflicts()
        .serverSideApply();
  }

  /**
   * The API server allocates one cluster IP at a time, and a request that has timed out keeps its
   * place in that queue. With many waiting there, the retries would make all of them time out.
   */
  private <R extends HasMetadata> R writeNewService(R service) {
    try {
      newServices.acquire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KubernetesClientException("Interrupted before creating " + where(service), e);
    }
    try {
      return write(service);
    } finally {
      newServices.release();
    }
  }

  @SuppressWarnings("unchecked")
  private Map<String, Object> asMap(Object object) {
    return client.getKubernetesSerialization().convertValue(object, Map.class);
  }

  private void count(HasMetadata child, String operation) {
    metrics
        .counter("mandala.child.writes", "kind", child.getKind(), "operation", operation)
        .increment();
  }

  private static boolean isMadeOnce(HasMetadata child) {
    return child instanceof Job
        || child instanceof ControllerRevision
        || !Labels.annotation(child, ObjectAnnotations.CREATE_ONCE).isEmpty()
        || (child instanceof Secret secret && Boolean.TRUE.equals(secret.getImmutable()));
  }

  private static String where(HasMetadata object) {
    var namespace = object.getMetadata().getNamespace();
    var name = object.getKind() + " " + object.getMetadata().getName();
    return namespace == null ? name : name + " in namespace " + namespace;
  }
}
