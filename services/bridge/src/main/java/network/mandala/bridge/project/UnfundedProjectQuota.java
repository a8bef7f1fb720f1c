package network.mandala.bridge.project;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mandala.crds.project.Project;
import network.mandala.identity.PublicKey;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.runtime.http.Refusal;

/**
 * Limits unfunded projects per identity, because each costs the cluster. Reservations make it exact
 * across replicas; that of a crashed replica counts for some minutes.
 */
public final class UnfundedProjectQuota {
  private final int most;
  private final long freeBalance;
  private final JdbiNewProjects notes;

  /**
   * @param most 0: any number
   * @param freeBalance satoshis up to which a project counts as unfunded
   */
  public UnfundedProjectQuota(int most, long freeBalance, JdbiNewProjects notes) {
    this.most = most;
    this.freeBalance = freeBalance;
    this.notes = notes;
  }

  /**
   * Creates the project if the quota allows.
   *
   * @param known projects of the owner, as far as this replica knows
   * @throws Refusal 403 that says what to do
   */
  void createWithinQuota(PublicKey owner, String project, List<Project> known, Runnable make) {
    if (most == 0) {
      make.run();
      return;
    }
    if (!notes.add(owner, project, others -> free(owner, known, others).size() < most)) {
      throw Refusal.of(
          403,
          ("You have reached the limit of %d unfunded projects: top up or delete one, then"
                  + " try again")
              .formatted(most));
    }
    try {
      make.run();
    } catch (RuntimeException e) {
      // If it was made anyway it is seen before long.
      notes.forget(project);
      throw e;
    }
  }

  /** Known unfunded projects plus pending reservations. */
  private Set<String> free(PublicKey owner, List<Project> known, Set<String> noted) {
    var byMoney =
        known.stream()
            .collect(
                partitioningBy(
                    project -> isFree(project, owner),
                    mapping(project -> project.getMetadata().getName(), toSet())));
    var free = new HashSet<>(noted);
    free.removeAll(byMoney.get(false));
    free.addAll(byMoney.get(true));
    return free;
  }

  private boolean isFree(Project project, PublicKey owner) {
    return ProjectAccess.owns(project, owner)
        && (balance(project) <= freeBalance || FirstDeposit.isAwaited(project));
  }

  /** Zero before the project has an account. */
  private static long balance(Project project) {
    var status = project.getStatus();
    return status == null || status.balance() == null || status.balance().satoshis() == null
        ? 0
        : status.balance().satoshis();
  }
}
