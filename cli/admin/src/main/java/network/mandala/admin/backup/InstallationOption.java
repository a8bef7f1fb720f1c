package network.mandala.admin.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import network.mandala.cli.connection.KubeconfigOption;
import network.mandala.cli.connection.NamespaceOption;
import network.mandala.registry.RegistryFault;
import network.mandala.tenant.kubeconfig.LedgerAccess.Route;
import network.mandala.tenant.kubeconfig.LedgerFailure;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Mixin;

/** Which installation a backup command works with. */
final class InstallationOption {
  @Mixin private KubeconfigOption kubeconfig;

  @Mixin private NamespaceOption namespace;

  @FunctionalInterface
  interface Work {
    void run(Installation installation) throws IOException, InterruptedException;
  }

  @FunctionalInterface
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  /**
   * @param failed how a message about a failure begins
   */
  void use(String failed, Work work) {
    try (var client = kubeconfig.client()) {
      explainFailure(
          failed, () -> work.run(Installation.find(client, namespace.name(), Route.PORT_FORWARD)));
    }
  }

  static void explainFailure(String failed, Step step) {
    try {
      step.run();
    } catch (IOException | UncheckedIOException | RegistryFault e) {
      throw new Failure(failed + ": " + Failure.words(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure(failed + ": it was interrupted", e);
    } catch (RuntimeException e) {
      throw LedgerFailure.inWords(e);
    }
  }
}
