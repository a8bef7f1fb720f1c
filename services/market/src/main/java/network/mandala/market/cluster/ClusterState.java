package network.mandala.market.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.mandala.candidates.RunnerCandidates;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.runner.Runner;
import network.mandala.scheduler.job.RunnerCandidate;

/**
 * The cluster at one moment.
 *
 * @param contextWindows in tokens, by {@link RunnerCandidate#id}; only those that are known
 * @param balances spendable satoshis by project; only of those that admit jobs now
 * @param jobs those with {@link #LABELS}, which tenants can set too
 */
public record ClusterState(
    List<RunnerCandidate> runners,
    Map<String, Integer> contextWindows,
    Map<String, Long> balances,
    List<InferenceJob> jobs) {

  /** On the market's jobs and prompts. */
  public static final Map<String, String> LABELS =
      Map.of("app.kubernetes.io/managed-by", "mandala-market");

  public static final ClusterState EMPTY =
      new ClusterState(List.of(), Map.of(), Map.of(), List.of());

  record PayingProject(Project project, List<InferenceJob> jobs) {}

  static ClusterState of(
      List<Runner> runners, Collection<String> sharedProjects, List<PayingProject> projects) {
    var contextWindows = new HashMap<String, Integer>();
    for (var runner : runners) {
      var model = runner.getStatus() == null ? null : runner.getStatus().model();
      if (model != null && model.contextWindow() != null) {
        contextWindows.put(
            runner.getMetadata().getNamespace() + "/" + runner.getMetadata().getName(),
            model.contextWindow());
      }
    }
    var balances = new HashMap<String, Long>();
    for (var paying : projects) {
      var project = paying.project();
      var status = project.getStatus();
      if (!project.isMarkedForDeletion()
          && status.balance() != null
          && status.conditions().stream()
              .noneMatch(it -> ProjectReason.SPENDING_LIMIT_REACHED.word().equals(it.getReason()))
          && StatusConditions.isTrue(status.conditions(), ProjectCondition.FUNDED.word())) {
        balances.put(
            project.getMetadata().getName(),
            Objects.requireNonNullElse(status.balance().satoshis(), 0L));
      }
    }
    return new ClusterState(
        runners.stream()
            .map(runner -> RunnerCandidates.of(runner, sharedProjects))
            .sorted(Comparator.comparing(RunnerCandidate::id))
            .toList(),
        contextWindows,
        balances,
        projects.stream().flatMap(paying -> paying.jobs().stream()).toList());
  }
}
