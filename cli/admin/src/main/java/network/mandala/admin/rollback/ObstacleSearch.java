package network.mandala.admin.rollback;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.tenant.kubeconfig.LedgerAccess;
import network.mandala.terminal.Failure;

/**
 * Looks through the installation for what a release cannot enforce. Changes nothing.
 *
 * @param level the release's compatibility level
 */
record ObstacleSearch(KubernetesClient client, List<UnsupportedFields> unsupported, int level) {

  private static final int PAGE = 200;

  List<Obstacle> inResources() {
    var found = new ArrayList<Obstacle>();
    unsupported.forEach(kind -> found.addAll(inKind(kind)));
    if (level < Obstacle.RESUMES_JOBS) {
      client
          .batch()
          .v1()
          .jobs()
          .inAnyNamespace()
          .withLabel(LabelKeys.AGENT)
          .list()
          .getItems()
          .forEach(job -> Obstacle.of(job).ifPresent(found::add));
    }
    if (level < Obstacle.KEEPS_OLD_DATA) {
      var claims = client.persistentVolumeClaims().inAnyNamespace().withLabel(LabelKeys.AGENT);
      claims.list().getItems().stream()
          .filter(claim -> !claim.isMarkedForDeletion())
          .forEach(claim -> Obstacle.of(claim).ifPresent(found::add));
    }
    return found;
  }

  /** As JSON, because this program's types would drop the fields of a later release. */
  private List<Obstacle> inKind(UnsupportedFields kind) {
    var found = new ArrayList<Obstacle>();
    var next = "";
    do {
      var path =
          "/apis/mandala.network/%s/%s?limit=%d&continue=%s"
              .formatted(
                  kind.version(),
                  kind.plural(),
                  PAGE,
                  URLEncoder.encode(next, StandardCharsets.UTF_8));
      var page = client.getKubernetesSerialization().unmarshal(client.raw(path), JsonNode.class);
      page.path("items").forEach(resource -> found.addAll(Obstacle.of(resource, kind, level)));
      next = page.at("/metadata/continue").asText();
    } while (!next.isEmpty());
    return found;
  }

  /**
   * The ledger's archives and prices.
   *
   * @throws Failure if the ledger cannot be asked
   */
  List<Obstacle> inLedger(String namespace) {
    if (level >= Obstacle.KEEPS_OLD_DATA || !LedgerAccess.isEnabled(client, namespace)) {
      return List.of();
    }
    try (var access = LedgerAccess.open(client, namespace)) {
      var found = new ArrayList<Obstacle>();
      if (access.ledger().archiver(access.nodeKey(), access.nodeKeys()).archivedBytes() != 0) {
        found.add(Obstacle.ARCHIVES);
      }
      Obstacle.ofPrices(access.ledger().prices().history()).ifPresent(found::add);
      return List.copyOf(found);
    } catch (RuntimeException e) {
      throw new Failure(
          "the ledger cannot be asked for its archives and prices (%s)".formatted(Failure.words(e)),
          e);
    }
  }
}
