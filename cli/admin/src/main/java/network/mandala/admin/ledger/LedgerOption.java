package network.mandala.admin.ledger;

import java.util.function.Consumer;
import network.mandala.cli.connection.KubeconfigOption;
import network.mandala.cli.connection.NamespaceOption;
import network.mandala.tenant.kubeconfig.LedgerAccess;
import network.mandala.tenant.kubeconfig.LedgerFailure;
import picocli.CommandLine.Mixin;

/** Which provider's ledger a command works with, and what its refusals mean to a person. */
public final class LedgerOption {
  @Mixin private KubeconfigOption kubeconfig;

  @Mixin private NamespaceOption namespace;

  public void use(Consumer<LedgerAccess> work) {
    try (var client = kubeconfig.client();
        var access = LedgerAccess.open(client, namespace.name())) {
      work.accept(access);
    } catch (RuntimeException e) {
      throw LedgerFailure.inWords(e);
    }
  }
}
