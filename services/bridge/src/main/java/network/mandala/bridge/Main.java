package network.mandala.bridge;

import java.time.Clock;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.config.BridgeSecrets;
import network.mandala.kubernetes.KubernetesClients;
import network.mandala.runtime.Program;

/** Runs the bridge. */
public final class Main {

  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    Program.run(
        "The bridge",
        environment -> {
          var file = Program.configuration(environment, BridgeConfig.FILE);
          var config = BridgeConfig.load(file, environment);
          return new BridgeProcess(
              config,
              BridgeSecrets.read(config.secrets()),
              KubernetesClients.create(),
              Clock.systemUTC());
        });
  }
}
