package network.mandala.admin.doctor;

import java.util.concurrent.Callable;
import network.mandala.cli.console.FailureReport;
import network.mandala.kubernetes.KubernetesClients;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The program of {@code helm test}. It runs in the image {@code backup}, which has its classes. */
@Command(name = "doctor", mixinStandardHelpOptions = true)
public final class DoctorJob implements Callable<Integer> {
  @Mixin private DoctorOptions options;

  private DoctorJob() {}

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new DoctorJob())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler(new FailureReport())
            .execute(arguments));
  }

  @Override
  public Integer call() {
    try (var client = KubernetesClients.create()) {
      return options.run(client, new Caller.HelmTest(options.namespace()));
    }
  }
}
