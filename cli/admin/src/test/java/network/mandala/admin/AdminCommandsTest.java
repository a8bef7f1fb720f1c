package network.mandala.admin;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.CommandRun;
import network.mandala.cli.Main;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminCommandsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ledger credit demo 1.5 --reason test",
        "ledger credit demo 0 --reason test",
        "ledger credit demo -5 --reason test",
        "ledger credit demo 9223372036854775808 --reason test",
        "ledger credit demo 5",
        "ledger adjust demo -5.5 --reason test",
        "ledger adjust demo -5 --resaon test"
      })
  void wrongUsageIsExitCodeTwoAndSaysWhatIsWrong(String arguments) {
    var run = CommandRun.of("", arguments);

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).isNotBlank();
  }

  @Test
  void anAdjustmentMayBeNegative() {
    var words = "ledger adjust demo -500 --reason test".split(" ");

    var adjust = Main.commandLine(words).parseArgs(words).subcommand().subcommand();

    assertThat(adjust.matchedPositionalValue(1, Satoshis.of(0))).isEqualTo(Satoshis.of(-500));
  }

  @Test
  void insertedCommandsHaveTheirPlacesInTheGroup() {
    var ledger = Main.commandLine("ledger").getSubcommands().get("ledger");

    assertThat(ledger.getSubcommands().keySet())
        .containsSubsequence("entries", "credit", "export", "report", "statement", "audit");
  }

  @Test
  void anInsertedCommandIsBuiltAloneAndHasTheSameHelp() {
    var alone =
        Main.commandLine("ledger", "credit").getSubcommands().get("ledger").getSubcommands();
    var all = Main.commandLine().getSubcommands().get("ledger").getSubcommands();

    assertThat(alone).containsOnlyKeys("credit");
    assertThat(alone.get("credit").getUsageMessage())
        .isEqualTo(all.get("credit").getUsageMessage());
  }
}
