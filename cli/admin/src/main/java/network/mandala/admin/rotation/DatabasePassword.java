package network.mandala.admin.rotation;

import io.fabric8.kubernetes.client.KubernetesClient;
import network.mandala.ledger.database.JdbiLogin;
import network.mandala.tenant.kubeconfig.LedgerAccess;
import network.mandala.terminal.Failure;

/** Gives the ledger's MySQL the password that its Secret has. */
record DatabasePassword(KubernetesClient client, String namespace) {

  void requireLogin() {
    try (var access = LedgerAccess.open(client, namespace)) {
      if (!new JdbiLogin(access.ledger().database()).isAccepted()) {
        throw denied();
      }
    }
  }

  void applySecret() {
    var secret = client.secrets().inNamespace(namespace).withName(Key.DATABASE.secret).require();
    try (var access = LedgerAccess.open(client, namespace, KeyEdits.OLD_PASSWORD)) {
      var login = new JdbiLogin(access.ledger().database());
      if (login.isAccepted()) {
        login.changePassword(new KeySecret(secret).data().get(KeyEdits.PASSWORD));
      }
    }
    requireLogin();
  }

  private Failure denied() {
    return new Failure(
        ("MySQL does not accept the password in Secret mandala-ledger. It takes it at its next"
                + " start: kubectl -n %s rollout restart statefulset/mandala-ledger")
            .formatted(namespace));
  }
}
