package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.tenant.api.request.ModelsChoice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

class ModelsOptionsTest {
  @Command
  static final class Push {
    @Mixin private ModelsOptions models;

    @Option(names = "-e")
    private String env;
  }

  @Test
  void modelsMayHaveADailyBudget() {
    assertThat(choice("--models=5000")).isEqualTo(new ModelsChoice(true, 5000L));
  }

  @Test
  void modelsWithoutAValueHaveNoBudgetOfTheirOwn() {
    assertThat(choice("--models")).isEqualTo(new ModelsChoice(true, null));
    assertThat(choice("--models", "-e", "A=B")).isEqualTo(new ModelsChoice(true, null));
  }

  @Test
  void nothingSaidKeepsWhatAnEarlierPushSaid() {
    assertThat(choice()).isNull();
  }

  @Test
  void noModelsTakesThemAway() {
    assertThat(choice("--no-models")).isEqualTo(new ModelsChoice(false, null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1.5", "many"})
  void aBudgetIsAWholeNumberOfSatoshis(String budget) {
    assertThatThrownBy(() -> choice("--models=" + budget)).isInstanceOf(ParameterException.class);
  }

  private static ModelsChoice choice(String... words) {
    var push = new Push();
    new CommandLine(push).parseArgs(words);
    return push.models.choice();
  }
}
