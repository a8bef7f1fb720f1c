package network.mandala.bridge.project;

import network.mandala.crds.project.Project;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** Reads a project's namespace from its status. */
public final class ProjectNamespace {
  private ProjectNamespace() {}

  /**
   * @throws Refusal 409 before a project's first deposit, 503 in its first seconds
   */
  public static String of(Project project) {
    var status = project.getStatus();
    if (status == null || status.namespace() == null) {
      throw FirstDeposit.isAwaitedEmpty(project) ? unpaid(project) : notYet();
    }
    return status.namespace();
  }

  /** Not 402, which published clients take for a request to pay with this very call. */
  static Refusal unpaid(Project project) {
    var balance = project.getStatus() == null ? null : project.getStatus().balance();
    return Refusal.of(
        409,
        FirstDeposit.message(
            project, balance == null || balance.satoshis() == null ? 0 : balance.satoshis()));
  }

  /** The namespace does not exist yet. */
  public static Refusal notYet() {
    return new Refusal(
        Reply.error(503, "The project is being prepared; try again").with("retry-after", "2"));
  }
}
