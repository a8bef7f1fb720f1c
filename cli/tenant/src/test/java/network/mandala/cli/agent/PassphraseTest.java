package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PassphraseTest {
  @Test
  void aNewPassphraseMustBeTypedTwiceAlike() {
    var typed = List.of("correct horse battery", "correct horse buttery").iterator();

    assertThatThrownBy(new Passphrase(_ -> null, _ -> typed.next())::choose)
        .hasMessageContaining("differ");
  }

  @Test
  void aShortOneOpensAnArchiveButLocksNone() {
    var passphrase = new Passphrase(Map.of("MANDALA_PASSPHRASE", "short")::get, _ -> null);

    assertThat(passphrase.read()).isEqualTo("short");
    assertThatThrownBy(passphrase::choose).hasMessageContaining("at least 12");
  }

  @Test
  void withoutATerminalTheVariableIsNamed() {
    assertThatThrownBy(new Passphrase(_ -> null, _ -> null)::read)
        .hasMessageContaining("MANDALA_PASSPHRASE");
  }
}
