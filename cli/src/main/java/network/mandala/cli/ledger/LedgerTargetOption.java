package network.mandala.cli.ledger;

import java.util.function.Consumer;
import network.mandala.cli.connection.LedgerFailure;
import network.mandala.cli.connection.NamespaceOption;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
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
