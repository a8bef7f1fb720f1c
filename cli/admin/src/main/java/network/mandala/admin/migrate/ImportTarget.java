package network.mandala.admin.migrate;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Isolation;
import network.mandala.crds.project.PodSecurity;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.http.Json;
import network.mandala.ledger.Ledger;

/**
 * The installation that projects are imported into. A Project is created without admins, so no
 * tenant can use it until the last write gives it both its admins and the mark of completion. Every
 * write before that can be repeated.
 */
final class ImportTarget {
  private static final String MARK_PATH =
      "/metadata/annotations/" + ResourceAnnotations.IMPORT.replace("/", "~1");
  private static final String STARTED = "started";
  private static final String COMPLETE = "complete";
  private static final String KEY_SECRET = "mandala-bridge-key";
  private static final String VARIABLES_SECRET = "mandala-bridge-environment";
  private static final int CONFLICT = 409;

  private final KubernetesClient client;
  private final Ledger ledger;
  private final JdbiImportRows rows;
  private final String actor;

  /** How far a project's import has come. */
  enum State {
    ABSENT,
    STARTED,
    COMPLETE,
    /** Its account is in the ledger, but its Project is gone or going. */
    DELETED,
    /** A Project of that name was made in another way. */
    FOREIGN
  }

  ImportTarget(KubernetesClient client, Ledger ledger, String actor) {
    this.client = client;
    this.ledger = ledger;
    this.rows = new JdbiImportRows(ledger.database());
    this.actor = actor;
  }

  State state(String id) {
    var project = resource(id).get();
    if (project == null) {
      return ledger.projects().byId(id).isPresent() ? State.DELETED : State.ABSENT;
    }
    if (project.isMarkedForDeletion()) {
      return State.DELETED;
    }
    return switch (project
        .getMetadata()
        .getAnnotations()
        .getOrDefault(ResourceAnnotations.IMPORT, "")) {
      case STARTED -> State.STARTED;
      case COMPLETE -> State.COMPLETE;
      default -> State.FOREIGN;
    };
  }

  /** What an earlier run booked. A balance of zero leaves no entry. */
  Optional<Long> findBookedSatoshis(String id) {
    return rows.findBookedSatoshis(entryKey(id));
  }

  Optional<String> findProjectOf(String host) {
    return rows.findProjectOf(host);
  }

  void start(SourceProject source, PodSecurity podSecurity) {
    var project = new Project();
    project.setMetadata(
        new ObjectMetaBuilder()
            .withName(source.id())
            .addToAnnotations(ResourceAnnotations.IMPORT, STARTED)
            .build());
    var isolation = new Isolation(podSecurity, null, null);
    project.setSpec(
        new ProjectSpec(source.name(), source.network(), null, null, null, isolation, null, null));
    unlessItExists(client.resource(project)::create);
  }

  /** Its namespace, once the operator has made that and the project's account. */
  Optional<String> findPrepared(String id) {
    return Optional.ofNullable(resource(id).get())
        .map(Project::getStatus)
        .map(status -> status.namespace())
        .filter(namespace -> client.namespaces().withName(namespace).get() != null)
        .filter(_ -> ledger.projects().byId(id).isPresent());
  }

  void complete(SourceProject source, String namespace) {
    var id = source.id();
    if (source.balanceSatoshis() != 0 && findBookedSatoshis(id).isEmpty()) {
      var _ =
          ledger
              .journal()
              .adjust(
                  id,
                  Satoshis.of(source.balanceSatoshis()),
                  entryKey(id),
                  "Balance imported from the Mandala Node",
                  actor);
    }
    source.admins().forEach(admin -> rows.register(admin.identityKey()));
    source.domains().forEach((host, target) -> rows.addDomain(id, host, target));
    if (!source.privateKey().isEmpty()) {
      var key = Map.of("SERVER_PRIVATE_KEY", source.privateKey(), "NETWORK", source.networkWord());
      create(secret(namespace, KEY_SECRET, key).withImmutable(true));
    }
    if (!source.variables().isEmpty()) {
      create(secret(namespace, VARIABLES_SECRET, source.variables()));
    }
    open(source);
  }

  /** The test keeps a second run at the same time from undoing what a tenant has changed since. */
  private void open(SourceProject source) {
    var patch =
        List.of(
            Map.of("op", "test", "path", MARK_PATH, "value", STARTED),
            Map.of("op", "replace", "path", MARK_PATH, "value", COMPLETE),
            Map.of("op", "add", "path", "/spec/admins", "value", source.admins()),
            Map.of(
                "op", "add",
                "path", "/spec/bridge/blockchainFunding",
                "value", source.passesKey()));
    try {
      resource(source.id()).patch(PatchContext.of(PatchType.JSON), Json.text(patch));
    } catch (KubernetesClientException e) {
      if (state(source.id()) != State.COMPLETE) {
        throw e;
      }
    }
  }

  private static SecretBuilder secret(String namespace, String name, Map<String, String> values) {
    return new SecretBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(name)
        .addToLabels("app.kubernetes.io/managed-by", "mandala-bridge")
        .endMetadata()
        .withStringData(values);
  }

  private void create(SecretBuilder secret) {
    unlessItExists(client.resource(secret.build())::create);
  }

  private static void unlessItExists(Runnable create) {
    try {
      create.run();
    } catch (KubernetesClientException e) {
      if (e.getCode() != CONFLICT) {
        throw e;
      }
    }
  }

  private Resource<Project> resource(String id) {
    return client.resources(Project.class).withName(id);
  }

  private static String entryKey(String id) {
    return "import:mandala-node:" + id;
  }
}
