package network.mandala.cli.connection;

import java.util.function.Consumer;
import network.mandala.tenant.kubeconfig.LedgerFailure;
import picocli.CommandLine.Mixin;

/** Where the commands that tenants have too find the ledger. */
public final class LedgerTargetOption {
  @Mixin private TargetOption target;
  @Mixin private NamespaceOption namespace;

  public void use(Consumer<Target> work) {
    try (var at = target.open(namespace.name(), _ -> {})) {
      work.accept(at);
    } catch (RuntimeException e) {
      throw LedgerFailure.inWords(e);
    }
  }
}
