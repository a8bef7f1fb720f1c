package network.mandala.admin.rollback;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.admin.helm.HelmRevision;
import network.mandala.terminal.Failure;

/**
 * Helm's revisions, as a rollback sees them.
 *
 * @param applied those that changed the cluster, oldest first; never empty
 * @param refused those that the chart's policy stopped before they changed anything
 */
record ReleaseHistory(List<HelmRevision> applied, List<HelmRevision> refused) {

  private static final Pattern REFUSAL =
      Pattern.compile("failed to create resource.*'" + DowngradePolicy.NAME + "'");

  /** Helm 3 starts from the refused revision, and stops at an object that this one lacks. */
  private static final Pattern AFTER_REFUSAL = Pattern.compile("no \\w+ with the name \\S+ found");

  static ReleaseHistory load(KubernetesClient client, String namespace) {
    var applied = new ArrayList<HelmRevision>();
    var refused = new ArrayList<HelmRevision>();
    boolean wasRefused = false;
    for (var revision : HelmRevision.load(client, namespace)) {
      var description = revision.description();
      wasRefused =
          REFUSAL.matcher(description).find()
              || (wasRefused && AFTER_REFUSAL.matcher(description).find());
      (wasRefused ? refused : applied).add(revision);
    }
    if (applied.isEmpty()) {
      throw new Failure(
          "Helm has no release mandala in namespace %s: check --context and --namespace. If another tool installed it, see docs/reference/upgrades.md#helm-alone-cannot-go-back"
              .formatted(namespace));
    }
    return new ReleaseHistory(applied, refused);
  }

  HelmRevision current() {
    return applied.getLast();
  }

  /** The number that Helm gives to the next revision, after {@link #prepareUpgrade}. */
  int nextNumber() {
    return current().number() + 1;
  }

  /** The newest revision before the current one that was ever deployed. */
  HelmRevision previous() {
    return applied.reversed().stream()
        .skip(1)
        .filter(HelmRevision::hasSucceeded)
        .findFirst()
        .orElseThrow(
            () ->
                new Failure(
                    "no revision before %d was deployed, so there is nothing to go back to"
                        .formatted(current().number())));
  }

  HelmRevision get(int number) {
    return applied.stream()
        .filter(revision -> revision.number() == number)
        .findFirst()
        .orElseThrow(
            () ->
                new Failure(
                    "there is no revision %d to go back to: choose one of %s"
                        .formatted(number, applied.stream().map(HelmRevision::number).toList())));
  }

  /**
   * Makes the next upgrade start from what the cluster has, as {@code helm rollback} does. An
   * upgrade starts from the revision that is marked as deployed, so it would leave behind what a
   * failed one added, and it does not start at all after an interrupted one.
   */
  void prepareUpgrade(KubernetesClient client) {
    refused.stream()
        .filter(revision -> revision.number() > current().number())
        .forEach(revision -> revision.delete(client));
    for (var revision : applied) {
      if (revision.status().equals("deployed")) {
        revision.writeStatus(client, "superseded");
      } else if (revision.status().startsWith("pending-")) {
        revision.writeStatus(client, "failed");
      }
    }
  }
}
