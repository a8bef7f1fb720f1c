package network.mandala.admin.doctor;

import java.util.concurrent.Callable;
import network.mandala.cli.connection.KubeconfigOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Tries an installation with a kubeconfig. */
@Command(
    name = "doctor",
    description =
        "Tries an installation as a tenant would, and explains each failure. Builds, stores, serves and charges in throwaway projects, and deletes them. Exit code 1 when a check fails.")
public final class DoctorCommand implements Callable<Integer> {
  @Mixin private KubeconfigOption kubeconfig;
  @Mixin private DoctorOptions options;

  @Override
  public Integer call() {
    try (var client = kubeconfig.client()) {
      return options.run(client, new Caller.Provider());
    }
  }
}
