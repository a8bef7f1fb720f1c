package network.mandala.suite;

import java.util.List;
import network.mandala.cli.Main;
import picocli.CommandLine;

/**
 * What {@code ./mandala} runs in a checkout: the product's commands, {@code test} and {@code
 * package}.
 */
public final class CheckoutMain {
  private CheckoutMain() {}

  public static void main(String[] arguments) {
    Main.exit(commandLine(arguments).execute(arguments));
  }

  public static CommandLine commandLine(String... arguments) {
    return Main.commandLine(List.of(TestCommand.class, PackageCommand.class), arguments);
  }
}
