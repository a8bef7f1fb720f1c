package network.mandala.bridge.schedule;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.OptimisticUpdate;

/**
 * Hands out the exports that are due, each to one replica. Projects take turns, so that neither
 * many agents nor a short interval let one keep others waiting. Thread-safe.
 */
final class ExportQueue {
  private static final long PAGE = 100;

  private final KubernetesClient client;
  private final Clock clock;
  private final Set<String> busy = new HashSet<>();

  /** The number of each project's last turn on this replica. */
  private final Map<String, Long> turns = new HashMap<>();

  private long turn;

  /**
   * One agent's next export.
   *
   * @param uid the Agent's
   */
  record Due(String project, String agent, String uid, ExportSchedule schedule) {}

  ExportQueue(KubernetesClient client, Clock clock) {
    this.client = client;
    this.clock = clock;
  }

  /**
   * The caller must {@link #finish} it.
   *
   * @param lease after this time it is due again, in case this replica has died
   * @param hasRoom whether an export of a project could begin now
   */
  Optional<Due> claim(Duration lease, Predicate<String> hasRoom) {
    var waiting = loadDue();
    for (var next = take(waiting, hasRoom); next.isPresent(); next = take(waiting, hasRoom)) {
      var due = next.get();
      boolean isOurs = false;
      try {
        // Another replica's claim has changed the schedule since it was listed.
        isOurs =
            change(due, due.schedule()::equals, it -> it.claimedUntil(clock.instant().plus(lease)));
      } catch (KubernetesClientException e) {
        if (e.getCode() < HttpURLConnection.HTTP_BAD_REQUEST
            || e.getCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
          throw e;
        }
        // One Agent that cannot be written must not hold up the others.
      } finally {
        if (!isOurs) {
          release(due);
        }
      }
      if (isOurs) {
        return next;
      }
    }
    return Optional.empty();
  }

  /** Records the result, unless the schedule has ended or was replaced. */
  void finish(Due due, UnaryOperator<ExportSchedule> result) {
    try {
      change(due, it -> it.id().equals(due.schedule().id()), result);
    } finally {
      release(due);
    }
  }

  /** An API server that is away ends nothing. */
  boolean isWanted(Due due) {
    try {
      return Optional.ofNullable(resource(due).get())
          .flatMap(ExportSchedule::of)
          .filter(it -> it.id().equals(due.schedule().id()))
          .isPresent();
    } catch (KubernetesClientException _) {
      return true;
    }
  }

  private synchronized Optional<Due> take(List<Due> waiting, Predicate<String> hasRoom) {
    var next =
        waiting.stream()
            .filter(due -> !busy.contains(due.project()) && hasRoom.test(due.project()))
            .min(
                Comparator.<Due>comparingLong(due -> turns.getOrDefault(due.project(), 0L))
                    .thenComparingLong(due -> due.schedule().dueAtSeconds()));
    next.ifPresent(
        due -> {
          waiting.remove(due);
          busy.add(due.project());
          turns.put(due.project(), ++turn);
        });
    return next;
  }

  private synchronized void release(Due due) {
    busy.remove(due.project());
  }

  private synchronized void forgetAllBut(Set<String> projects) {
    turns.keySet().retainAll(projects);
  }

  private List<Due> loadDue() {
    var due = new ArrayList<Due>();
    var projects = new HashSet<String>();
    String next = null;
    do {
      var page =
          client
              .resources(Agent.class)
              .inAnyNamespace()
              .withLabel(LabelKeys.EXPORTED)
              .list(new ListOptionsBuilder().withLimit(PAGE).withContinue(next).build());
      for (var agent : page.getItems()) {
        var metadata = agent.getMetadata();
        var project = Namespaces.projectOf(metadata.getNamespace());
        project.ifPresent(projects::add);
        ExportSchedule.of(agent)
            .filter(it -> it.dueAtSeconds() <= clock.instant().getEpochSecond())
            .filter(_ -> !agent.isMarkedForDeletion() && !ExportSchedule.rests(agent))
            .flatMap(
                it -> project.map(in -> new Due(in, metadata.getName(), metadata.getUid(), it)))
            .ifPresent(due::add);
      }
      next = page.getMetadata().getContinue();
    } while (next != null && !next.isEmpty());
    forgetAllBut(projects);
    return due;
  }

  private boolean change(
      Due due, Predicate<ExportSchedule> condition, UnaryOperator<ExportSchedule> change) {
    return OptimisticUpdate.retry(
            () -> {
              var agent = resource(due).get();
              var present =
                  Optional.ofNullable(agent).flatMap(ExportSchedule::of).filter(condition);
              present.map(change).ifPresent(changed -> write(due, agent, changed));
              return Optional.of(present.isPresent());
            })
        .orElse(false);
  }

  private void write(Due due, Agent read, ExportSchedule schedule) {
    FieldManager.BRIDGE.merge(
        resource(due),
        Map.of(
            "metadata",
            Map.of(
                "resourceVersion",
                read.getMetadata().getResourceVersion(),
                "annotations",
                Map.of(ResourceAnnotations.EXPORT_SCHEDULE, schedule.annotation()))));
  }

  private Resource<Agent> resource(Due due) {
    return client
        .resources(Agent.class)
        .inNamespace(Namespaces.ofProject(due.project()))
        .withName(due.agent());
  }
}
