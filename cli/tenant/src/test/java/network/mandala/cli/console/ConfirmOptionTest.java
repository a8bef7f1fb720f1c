package network.mandala.cli.console;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ConfirmOptionTest {
  @ParameterizedTest
  @ValueSource(strings = {"y", " YES "})
  void yesConfirms(String answer) {
    assertThatNoException().isThrownBy(() -> new ConfirmOption().require("Delete?", _ -> answer));
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"n", "yesterday"})
  void anythingElseCancels(String answer) {
    assertThatThrownBy(() -> new ConfirmOption().require("Delete?", _ -> answer))
        .hasMessageContaining("nothing was changed");
  }

  @Test
  void theOptionSkipsTheQuestion() {
    var option = CommandLine.populateCommand(new ConfirmOption(), "--yes");

    assertThatNoException().isThrownBy(() -> option.require("Delete?", _ -> "n"));
  }
}
