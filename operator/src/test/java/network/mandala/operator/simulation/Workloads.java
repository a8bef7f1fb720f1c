package network.mandala.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.http.Json;

/** Does what Kubernetes' controllers of Deployments, StatefulSets, Jobs and CronJobs do. */
final class Workloads {
  private static final String TEMPLATE = "pod-template-hash";

  /** When the rollout of a Deployment last got further. */
  private record Progress(String state, Instant since) {}

  private final Store store;
  private final Clock clock;
  private final Map<String, Progress> progress = new HashMap<>();

  /** By the UID of their Job. A pod counts against the limit also when it is gone. */
  private final Map<String, Set<String>> failedPods = new HashMap<>();

  Workloads(Store store, Clock clock) {
    this.store = store;
    this.clock = clock;
  }

  void tick() {
    store.list("deployments").forEach(this::rollOut);
    store.list("statefulsets").forEach(this::runServer);
    store.list("jobs").forEach(this::runJob);
  }

  /** The time of each CronJob has come. Returns whether one has started a Job. */
  boolean startSchedules() {
    var due =
        store.list("cronjobs").stream()
            .filter(schedule -> !schedule.at("/spec/suspend").asBoolean())
            .filter(
                schedule -> store.ownedBy(schedule, "jobs").stream().allMatch(Workloads::isOver))
            .toList();
    due.forEach(schedule -> store.put("jobs", child(schedule, "Job", "/spec/jobTemplate")));
    return !due.isEmpty();
  }

  static boolean isOver(JsonNode job) {
    return !job.at("/status/conditions").isEmpty();
  }

  private void rollOut(ObjectNode deployment) {
    int wanted = deployment.at("/spec/replicas").asInt();
    boolean recreates = deployment.at("/spec/strategy/type").asText().equals("Recreate");
    replacePods(deployment, recreates);
    var status = count(deployment);
    int ready = status.get("availableReplicas").asInt();
    var before = deployment.at("/status/conditions");
    boolean isAvailable = ready >= wanted;
    var conditions = status.putArray("conditions");
    var available = conditions.addObject().put("type", "Available");
    available.put("status", isAvailable ? "True" : "False");
    available.put(
        "lastTransitionTime",
        before.path(0).path("status").equals(available.get("status"))
            ? before.path(0).path("lastTransitionTime").asText()
            : clock.instant().toString());
    var reason = before.path(1).path("reason").asText();
    // While it waits for old pods to end, it has no new ReplicaSet to report on.
    if (!recreates
        || store.ownedBy(deployment, "pods").stream().allMatch(pod -> isCurrent(deployment, pod))) {
      reason = progressReason(deployment, status, reason);
    }
    conditions
        .addObject()
        .put("type", "Progressing")
        .put("status", reason.equals("ProgressDeadlineExceeded") ? "False" : "True")
        .put("reason", reason);
    store.editStatus("deployments", deployment, status);
  }

  /** As in Kubernetes, a template that was once complete, even without pods, has no deadline. */
  private String progressReason(ObjectNode deployment, JsonNode status, String before) {
    int wanted = deployment.at("/spec/replicas").asInt();
    var counts =
        Stream.of("replicas", "updatedReplicas", "availableReplicas")
            .map(field -> status.get(field).asInt())
            .toList();
    var state = hash(deployment) + " " + counts;
    var last = progress.get(Store.uid(deployment));
    if (last == null || !last.state().equals(state)) {
      progress.put(Store.uid(deployment), new Progress(state, clock.instant()));
    }
    boolean stillComplete =
        before.equals("NewReplicaSetAvailable") && last.state().startsWith(hash(deployment) + " ");
    if (stillComplete || counts.stream().allMatch(count -> count == wanted)) {
      return "NewReplicaSetAvailable";
    }
    var deadline =
        progress
            .get(Store.uid(deployment))
            .since()
            .plusSeconds(deployment.at("/spec/progressDeadlineSeconds").asLong());
    return clock.instant().isAfter(deadline) ? "ProgressDeadlineExceeded" : "ReplicaSetUpdated";
  }

  private void runServer(ObjectNode server) {
    replacePods(server, true);
    store.editStatus("statefulsets", server, count(server));
  }

  private void replacePods(ObjectNode owner, boolean oldOnesFirst) {
    int wanted = owner.at("/spec/replicas").asInt();
    var all = store.ownedBy(owner, "pods");
    var live = all.stream().filter(pod -> !Store.isDeleted(pod)).toList();
    var current = live.stream().filter(pod -> isCurrent(owner, pod)).toList();
    long ready = current.stream().filter(Kubelet::isReady).count();
    var serving =
        live.stream()
            .filter(pod -> !isCurrent(owner, pod) && Kubelet.isReady(pod))
            .limit(oldOnesFirst ? 0 : Math.max(0, wanted - ready));
    var kept = Stream.concat(current.stream().limit(wanted), serving).toList();
    live.stream().filter(pod -> !kept.contains(pod)).forEach(pod -> store.delete("pods", pod));
    if (!oldOnesFirst || all.size() == current.size()) {
      for (int count = current.size(); count < wanted; count++) {
        createPod(owner);
      }
    }
  }

  private ObjectNode count(ObjectNode owner) {
    var pods = store.ownedBy(owner, "pods").stream().filter(pod -> !Store.isDeleted(pod)).toList();
    int ready = (int) pods.stream().filter(Kubelet::isReady).count();
    return Json.object()
        .put("observedGeneration", owner.at("/metadata/generation").asInt())
        .put("replicas", pods.size())
        .put("updatedReplicas", (int) pods.stream().filter(pod -> isCurrent(owner, pod)).count())
        .put("readyReplicas", ready)
        .put("availableReplicas", ready);
  }

  private void runJob(ObjectNode job) {
    var spec = job.get("spec");
    if (isOver(job)) {
      var end = Instant.parse(job.at("/status/conditions/0/lastTransitionTime").asText());
      long keptSeconds = spec.path("ttlSecondsAfterFinished").asLong(Integer.MAX_VALUE);
      if (clock.instant().isAfter(end.plusSeconds(keptSeconds))) {
        store.delete("jobs", job);
      }
      return;
    }
    var pods = store.ownedBy(job, "pods");
    var phases = pods.stream().map(pod -> pod.at("/status/phase").asText()).toList();
    var failed = failedPods.computeIfAbsent(Store.uid(job), _ -> new HashSet<>());
    pods.stream()
        .filter(pod -> pod.at("/status/phase").asText().equals("Failed"))
        .forEach(pod -> failed.add(Store.uid(pod)));
    if (spec.path("suspend").asBoolean()) {
      pods.forEach(pod -> store.delete("pods", pod));
    } else if (phases.contains("Succeeded")) {
      end(job, "Complete");
    } else if (phases.stream().allMatch("Failed"::equals)) {
      if (failed.size() > spec.path("backoffLimit").asInt()
          || pods.stream()
              .anyMatch(pod -> pod.findPath("exitCode").asInt() == Kubelet.BAD_SOURCE)) {
        end(job, "Failed");
      } else {
        createPod(job);
      }
    }
  }

  private void end(ObjectNode job, String type) {
    store.edit(
        "jobs",
        job,
        copy ->
            copy.withArray("/status/conditions")
                .addObject()
                .put("type", type)
                .put("status", "True")
                .put("lastTransitionTime", clock.instant().toString()));
  }

  private void createPod(ObjectNode owner) {
    var pod = child(owner, "Pod", "/spec/template").put("apiVersion", "v1");
    var labels = pod.withObject("/metadata/labels").put(TEMPLATE, hash(owner));
    if (owner.get("kind").asText().equals("Job")) {
      labels.put("batch.kubernetes.io/job-name", Store.name(owner));
      pod.withObject("/spec")
          .setAll(owner.withObject("/spec").deepCopy().retain("activeDeadlineSeconds"));
    }
    pod.putObject("status").put("phase", "Pending");
    store.put("pods", pod);
  }

  private ObjectNode child(ObjectNode owner, String kind, String template) {
    var child = owner.at(template).<ObjectNode>deepCopy().put("kind", kind);
    child.set("apiVersion", owner.get("apiVersion"));
    child
        .withObject("/metadata")
        .put("name", "%s-%05d".formatted(Store.name(owner), store.changes().size()))
        .put("namespace", owner.at("/metadata/namespace").asText())
        .putArray("ownerReferences")
        .addObject()
        .put("kind", owner.get("kind").asText())
        .put("name", Store.name(owner))
        .put("uid", Store.uid(owner))
        .put("controller", true);
    return child;
  }

  private static boolean isCurrent(JsonNode owner, JsonNode pod) {
    return Store.label(pod, TEMPLATE).equals(hash(owner));
  }

  private static String hash(JsonNode owner) {
    return Integer.toHexString(owner.at("/spec/template").hashCode());
  }
}
