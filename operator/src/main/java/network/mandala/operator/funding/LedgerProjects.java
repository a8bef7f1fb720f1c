package network.mandala.operator.funding;

import java.net.URI;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.crds.project.Project;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.project.Webhook;

/** Maps a Project to its record in the ledger. */
final class LedgerProjects {

  private LedgerProjects() {}

  static Network networkOf(Project project) {
    return Network.valueOf(project.getSpec().network().name());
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
        funding.alertsAtSatoshis().stream().map(Satoshis::of).toList(),
        new Contacts(
            funding.contacts().emails(),
            funding.contacts().webhooks().stream().map(URI::create).map(Webhook::new).toList()));
  }
}
