package network.mandala.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.http.Json;

/** Runs pods. What a program does is the {@link Step.Fault} of the step that pushed it. */
final class Kubelet {
  static final String BACKUP = "20270104T090000Z";

  /** The exit code after which a build's Job does not try again. */
  static final int BAD_SOURCE = 2;

  private static final int KILLED = 137;
  private static final Pattern DATABASE = Pattern.compile(".*-(mysql|postgres|mongo|redis)");
  private static final Duration JOB_TIME = Duration.ofSeconds(6);

  private final Store store;
  private final Clock clock;
  private final People people;
  private final Map<String, Container> running = new LinkedHashMap<>();
  private final Map<Integer, Integer> evictionsOfVersions = new HashMap<>();
  private Instant lastEviction = Instant.MIN;
  private EventChecks checks;

  Kubelet(Store store, Clock clock, People people) {
    this.store = store;
    this.clock = clock;
    this.people = people;
  }

  void reportTo(EventChecks checks) {
    this.checks = checks;
  }

  List<Container> running() {
    return List.copyOf(running.values());
  }

  static boolean isReady(JsonNode pod) {
    return pod.at("/status/containerStatuses/0/ready").asBoolean();
  }

  /**
   * Whether every pod is ready or has ended, or has been failing for longer than any deadline. An
   * evicted one must be that long ago too.
   */
  boolean isIdle() {
    var longAgo = clock.instant().minus(Duration.ofMinutes(50));
    return lastEviction.isBefore(longAgo)
        && store.list("pods").stream()
            .allMatch(
                pod ->
                    isReady(pod)
                        || pod.at("/status/phase").asText().matches("Succeeded|Failed")
                        || (!pod.path("spec").has("activeDeadlineSeconds")
                            && Store.createdAt(pod).isBefore(longAgo)));
  }

  void tick() {
    // First those that end, so that a container sees only what still runs beside it.
    store.list("pods").stream().filter(Store::isDeleted).forEach(this::remove);
    for (var pod : store.list("pods")) {
      if (running.containsKey(Store.uid(pod))) {
        advance(pod, running.get(Store.uid(pod)));
      } else if (pod.at("/status/phase").asText().equals("Pending")) {
        start(pod);
      }
    }
    var mounted = store.list("pods").stream().flatMap(Kubelet::claims).toList();
    store.list("persistentvolumeclaims").stream()
        .filter(claim -> Store.isDeleted(claim) && !mounted.contains(Store.name(claim)))
        .forEach(claim -> release("persistentvolumeclaims", claim));
  }

  private void remove(ObjectNode pod) {
    Optional.ofNullable(running.remove(Store.uid(pod))).ifPresent(checks::killed);
    release("pods", pod);
  }

  private void release(String kind, ObjectNode object) {
    store.edit(kind, object, copy -> copy.withObject("/metadata").remove("finalizers"));
  }

  private void start(ObjectNode pod) {
    var container = prepare(pod);
    if (isOverdue(pod)) {
      end(pod, 1, "");
    } else if (container.isEmpty()) {
      report(pod, "Pending", false, waiting("CreateContainerConfigError"));
    } else if (people.faultOf(container.get().version()) == Step.Fault.IMAGE_IS_MISSING
        && !container.get().is(Container.Role.BUILD)) {
      report(pod, "Pending", false, waiting("ImagePullBackOff"));
    } else {
      checks.started(container.get());
      running.put(Store.uid(pod), container.get());
      report(pod, "Running", false, runningSince(clock.instant()));
    }
  }

  private void advance(ObjectNode pod, Container container) {
    var fault = people.faultOf(container.version());
    if (container.is(Container.Role.PROXY)) {
      report(pod, "Running", true, runningSince(container.startedAt()));
    } else if (container.is(Container.Role.SERVER, Container.Role.PROGRAM)) {
      if (fault == Step.Fault.POD_CRASHES || container.variables().containsValue(People.BAD)) {
        report(pod, "Running", false, waiting("CrashLoopBackOff"));
      } else if (fault != Step.Fault.POD_HANGS) {
        report(pod, "Running", true, runningSince(container.startedAt()));
      }
    } else if (container.is(Container.Role.BUILD)
        && fault == Step.Fault.BUILD_IS_EVICTED
        && evictionsOfVersions.merge(container.version(), 1, Integer::sum)
            <= people.stepOf(container.version()).evictions()) {
      evict(pod);
    } else if (!hangs(container, fault)
        && !clock.instant().isBefore(container.startedAt().plus(JOB_TIME))) {
      finish(pod, container, fault);
    } else if (isOverdue(pod)) {
      end(pod, 1, "");
    }
  }

  /** As in a drain, the pod is deleted too. */
  private void evict(ObjectNode pod) {
    lastEviction = clock.instant();
    end(pod, KILLED, "");
    store.edit(
        "pods",
        pod,
        copy ->
            copy.withArray("/status/conditions")
                .addObject()
                .put("type", "DisruptionTarget")
                .put("status", "True")
                .put("reason", "EvictionByEvictionAPI"));
    store.delete("pods", pod);
  }

  private static boolean hangs(Container container, Step.Fault fault) {
    return container.is(Container.Role.BUILD)
        ? fault == Step.Fault.BUILD_HANGS
        : fault == Step.Fault.MIGRATION_HANGS;
  }

  private void finish(ObjectNode pod, Container container, Step.Fault fault) {
    switch (container.role()) {
      case BUILD -> {
        var image = People.image(container.agent()) + "@" + Registry.digest(container.version());
        end(
            pod,
            fault == Step.Fault.BUILD_FAILS ? BAD_SOURCE : 0,
            Json.object().put("image", image).toString());
      }
      case FETCH -> end(pod, 0, people.planOfRepository(container).toString());
      case RELEASE_COMMAND -> {
        boolean succeeds = fault != Step.Fault.MIGRATION_FAILS && reachesDatabases(container);
        end(pod, succeeds ? 0 : 1, "");
        if (succeeds) {
          checks.migrated(container);
        }
      }
      default -> {
        boolean succeeds = reachesDatabases(container);
        var copies = container.owner().contains("-delete-") ? "" : "\ncopy %s 1".formatted(BACKUP);
        end(pod, succeeds ? 0 : 1, "done " + BACKUP + copies);
        if (succeeds && container.owner().contains("-backup-")) {
          checks.backedUp();
        }
      }
    }
  }

  /** Whether the server of each of its databases runs, with the password that it has. */
  private boolean reachesDatabases(Container container) {
    return running.values().stream()
        .filter(other -> other.is(Container.Role.SERVER))
        .flatMap(server -> server.passwords().entrySet().stream())
        .toList()
        .containsAll(container.passwords().entrySet());
  }

  private boolean isOverdue(JsonNode pod) {
    long seconds = pod.at("/spec/activeDeadlineSeconds").asLong(Integer.MAX_VALUE);
    return clock.instant().isAfter(Store.createdAt(pod).plusSeconds(seconds));
  }

  private void end(ObjectNode pod, int exitCode, String message) {
    running.remove(Store.uid(pod));
    var end =
        Json.object()
            .put("exitCode", exitCode)
            .put("reason", exitCode == 0 ? "Completed" : "Error")
            .put("message", exitCode == 0 ? message : "")
            .put("finishedAt", clock.instant().toString());
    report(pod, exitCode == 0 ? "Succeeded" : "Failed", false, Map.of("terminated", end));
  }

  private static Object waiting(String reason) {
    return Map.of("waiting", Map.of("reason", reason));
  }

  private static Object runningSince(Instant start) {
    return Map.of("running", Map.of("startedAt", start.toString()));
  }

  private void report(ObjectNode pod, String phase, boolean ready, Object state) {
    boolean isBuild = Store.name(pod).contains("-build-");
    var status = Json.object().put("phase", phase).put("podIP", "10.1.0.1");
    status
        .putArray("conditions")
        .addObject()
        .put("type", "Ready")
        .put("status", ready ? "True" : "False");
    status
        .putArray("containerStatuses")
        .addObject()
        .put("name", isBuild ? "assemble" : pod.at("/spec/containers/0/name").asText())
        .put("imageID", pod.at("/spec/containers/0/image").asText())
        .put("ready", ready)
        .put("started", phase.equals("Running"))
        .put("restartCount", 0)
        .set("state", Json.PLAIN.valueToTree(state));
    store.editStatus("pods", pod, status);
  }

  /** Empty while a Secret or a claim is missing. */
  private Optional<Container> prepare(JsonNode pod) {
    var spec = pod.at("/spec/containers/0");
    var variables = new TreeMap<String, String>();
    var passwords = new TreeMap<String, String>();
    var data = new TreeSet<String>();
    try {
      for (var source : spec.path("envFrom")) {
        secret(source.get("secretRef"))
            .forEachEntry((name, value) -> variables.put(name, decode(value)));
      }
      for (var variable : spec.path("env")) {
        var reference = variable.at("/valueFrom/secretKeyRef");
        var secret = reference.path("name").asText();
        if (DATABASE.matcher(secret).matches()) {
          passwords.put(secret, decode(secret(reference).get("password")));
        } else if (!secret.isEmpty()) {
          var value = secret(reference).path(reference.get("key").asText());
          variables.put(variable.get("name").asText(), decode(value));
        }
      }
      claims(pod).map(this::claimUid).forEach(data::add);
    } catch (NoSuchElementException _) {
      return Optional.empty();
    }
    var agent = Store.label(pod, LabelKeys.AGENT);
    running.values().stream()
        .filter(other -> other.is(Container.Role.SERVER) && other.agent().equals(agent))
        .filter(server -> passwords.containsKey(server.owner()))
        .forEach(server -> data.addAll(server.data()));
    return Optional.of(
        new Container(
            pod,
            store.find("agents", agent).map(Store::uid).orElse(""),
            Registry.versionIn(pod.get("spec").toString()),
            variables,
            passwords,
            data,
            clock.instant()));
  }

  private JsonNode secret(JsonNode reference) {
    return store.find("secrets", reference.get("name").asText()).orElseThrow().path("data");
  }

  private String claimUid(String name) {
    return Store.uid(
        store
            .find("persistentvolumeclaims", name)
            .filter(claim -> !Store.isDeleted(claim))
            .orElseThrow());
  }

  private static Stream<String> claims(JsonNode pod) {
    return pod.at("/spec/volumes").findValuesAsText("claimName").stream();
  }

  static String decode(JsonNode value) {
    return new String(Base64.getDecoder().decode(value.asText()), StandardCharsets.UTF_8);
  }
}
