package network.mandala.billing;

import java.time.Clock;
import network.mandala.billing.config.BillingConfig;
import network.mandala.billing.config.LedgerSecrets;
import network.mandala.runtime.Program;
import network.mandala.runtime.config.ConfigReader;

/** Runs billing. */
public final class Main {

  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    Program.run(
        "Billing",
        environment -> {
          var file = Program.configuration(environment, BillingConfig.FILE);
          var config = ConfigReader.load(file, environment, BillingConfig::read);
          return new BillingProcess(config, LedgerSecrets.read(config.ledger()), Clock.systemUTC());
        });
  }
}
