package network.mandala.gateway;

import java.time.Clock;
import network.mandala.gateway.config.GatewayConfig;
import network.mandala.gateway.config.GatewaySecrets;
import network.mandala.gateway.telemetry.Tracing;
import network.mandala.runtime.Program;
import network.mandala.runtime.config.ConfigReader;

/** The gateway as a program; it runs until it is told to end. */
public final class Main {
  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    Program.run(
        "The gateway",
        environment -> {
          var file = Program.configuration(environment, GatewayConfig.FILE);
          var config = ConfigReader.load(file, environment, GatewayConfig::read);
          var clock = Clock.systemUTC();
          return new GatewayProcess(
              config,
              GatewaySecrets.read(config),
              Tracing.start("mandala-gateway", environment, clock),
              clock);
        });
  }
}
