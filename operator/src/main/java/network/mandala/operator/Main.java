package network.mandala.operator;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import network.mandala.kubernetes.KubernetesClients;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.LeanSerialization;
import network.mandala.runtime.PeriodicTasks;
import network.mandala.runtime.Program;
import network.mandala.runtime.config.ConfigReader;

/** Runs the operator with {@code /etc/mandala/config.yaml}, or the file in MANDALA_CONFIG. */
public final class Main {

  private static final Path CONFIG_FILE = Path.of("/etc/mandala/config.yaml");
  private static final int FAILED = 1;

  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    new PeriodicTasks().every(OldGeneration.INTERVAL, "old-generation", new OldGeneration());
    Program.run("The operator", Main::create);
  }

  private static OperatorProcess create(Map<String, String> environment) throws IOException {
    var config =
        ConfigReader.load(
            Program.configuration(environment, CONFIG_FILE), environment, OperatorConfig::read);
    var clock = Clock.systemUTC();
    var fence = new LeaseFence(config.leaderElection(), clock);
    return OperatorProcess.create(
        config,
        new OperatorProcess.Inputs(
            KubernetesClients.create(new LeanSerialization(), fence),
            fence,
            environment.getOrDefault("POD_NAME", "operator-" + UUID.randomUUID()),
            clock,
            // The start time that the OS reports may be off by a second.
            Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime()),
            // Halt, so that no shutdown hook writes while the new leader does.
            () -> Runtime.getRuntime().halt(FAILED)));
  }
}
