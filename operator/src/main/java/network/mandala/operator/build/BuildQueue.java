package network.mandala.operator.build;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.reconcile.Jobs;

/**
 * The queue of Dockerfile builds. Their Jobs are created suspended and resumed oldest first, so the
 * API server holds all state.
 */
public final class BuildQueue {

  static final String DOCKERFILES = "dockerfiles";

  private static final Comparator<Job> AGE =
      Comparator.<Job, String>comparing(job -> job.getMetadata().getCreationTimestamp())
          .thenComparing(job -> job.getMetadata().getUid());

  private BuildQueue() {}

  /** Whether a Job is queued or occupies a slot. */
  public static boolean counts(Job job) {
    var labels = job.getMetadata().getLabels();
    return labels != null
        && DOCKERFILES.equals(labels.get(LabelKeys.QUEUE))
        && !job.isMarkedForDeletion()
        && !Jobs.isFinished(job);
  }

  /**
   * Whether a queued Job may start. Older Jobs of projects at their limit do not block it.
   *
   * @param all Jobs of all projects that count
   */
  public static boolean mayStart(Job job, Collection<Job> all, BuildLimits.Dockerfiles limits) {
    var running = new HashMap<String, Integer>();
    int total = 0;
    for (var other : all) {
      if (!isWaiting(other)) {
        running.merge(other.getMetadata().getNamespace(), 1, Integer::sum);
        total++;
      }
    }
    for (var next : inOrder(all)) {
      int ofProject = running.getOrDefault(next.getMetadata().getNamespace(), 0);
      if (total < limits.atOnce() && ofProject < limits.atOncePerProject()) {
        if (isSame(next, job)) {
          return true;
        }
        running.put(next.getMetadata().getNamespace(), ofProject + 1);
        total++;
      }
    }
    return false;
  }

  public static boolean isWaiting(Job job) {
    return Jobs.isSuspended(job);
  }

  private static List<Job> inOrder(Collection<Job> all) {
    return all.stream().filter(BuildQueue::isWaiting).sorted(AGE).toList();
  }

  private static boolean isSame(Job a, Job b) {
    return a.getMetadata().getUid().equals(b.getMetadata().getUid());
  }
}
