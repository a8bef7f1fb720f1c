package network.mandala.operator.funding;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.project.Funding;
import network.mandala.crds.project.Project;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.project.Webhook;

/** Maps a Project to its record in the ledger. */
final class LedgerProjects {

  private static final List<Long> WARNINGS_ABOVE_SUSPENSION_SATOSHIS =
      List.of(3_000_000L, 300_000L, 30_000L, 3_000L);

  private LedgerProjects() {}

  static Network networkOf(Project project) {
    return Network.valueOf(project.getSpec().network().name());
  }

  /** The released default, which Projects have stored, has no threshold for a small balance. */
  private static List<Satoshis> alertsAt(Funding funding) {
    var listed = funding.alertsAtSatoshis();
    var added =
        listed.equals(Funding.standard().alertsAtSatoshis())
            ? WARNINGS_ABOVE_SUSPENSION_SATOSHIS.stream()
                .map(left -> funding.suspendBelowSatoshis() + left)
            : Stream.<Long>empty();
    return Stream.concat(listed.stream(), added).map(Satoshis::of).toList();
  }

  static LedgerProject of(Project project, String projectId, String namespace) {
    var spec = project.getSpec();
    var funding = spec.funding();
    var name = project.getMetadata().getName();
    return new LedgerProject(
        projectId,
        name,
        namespace,
        spec.displayName() == null ? name : spec.displayName(),
        networkOf(project),
        alertsAt(funding),
        new Contacts(
            funding.contacts().emails(),
            funding.contacts().webhooks().stream().map(URI::create).map(Webhook::new).toList()));
  }
}
