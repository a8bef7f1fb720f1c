package network.mandala.market;

import java.time.Clock;
import network.mandala.kubernetes.KubernetesClients;
import network.mandala.runtime.Program;
import network.mandala.runtime.config.ConfigReader;

/** The market as a program; it runs until it is told to end, or until {@code p2p} does. */
public final class Main {

  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    Program.run(
        "The market",
        environment ->
            new MarketProcess(
                ConfigReader.load(
                    Program.configuration(environment, MarketConfig.FILE),
                    environment,
                    MarketConfig::read),
                KubernetesClients.create(),
                Clock.systemUTC(),
                () -> System.exit(1)));
  }
}
