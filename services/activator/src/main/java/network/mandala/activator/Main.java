package network.mandala.activator;

import java.time.Clock;
import network.mandala.kubernetes.KubernetesClients;
import network.mandala.runtime.Program;
import network.mandala.runtime.telemetry.OtlpExport;

/** Runs the activator. */
public final class Main {
  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    Program.run(
        "The activator",
        environment ->
            new ActivatorProcess(
                Settings.of(environment),
                OtlpExport.start("mandala-edge", environment, Clock.systemUTC()),
                KubernetesClients.create()));
  }
}
