package network.mandala.ledger.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeTest {
  private static final String CODE = "01ABC-DEFGH-JKMNP-QRSTZ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        CODE,
        "01abcdefghjkmnpqrstz",
        "Ol abc defgh jkmnp qrstz",
        "oIABC-DEFGH-JKMNP-QRSTZ.",
        "\uFEFF\"01ABC-DEFGH-JKMNP-QRSTZ\"\r\n",
        "“01ABC–DEFGH—JKMNP‑QRSTZ”",
        "`01ABC-DEFGH-\n> JKMNP-QRSTZ`",
        "<01ABC\u00A0DEFGH\u200BJKMNP\u00ADQRSTZ>",
        "０１ＡＢＣ-DEFGH-JKMNP-QRSTZ"
      })
  void survivesBeingTypedOrPasted(String typed) {
    assertThat(Code.parse(CodeKind.VOUCHER, typed).text()).isEqualTo(CODE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "01ABC-DEFGH-JKMNP-QRST", CODE + "A", "U1ABC-DEFGH-JKMNP-QRSTZ"})
  void refusesWhatCannotBeACodeWithoutRepeatingIt(String typed) {
    assertThatThrownBy(() -> Code.parse(CodeKind.VOUCHER, typed))
        .hasMessageContaining("20 letters and digits")
        .hasMessageNotContaining("DEFGH");
  }

  @Test
  void refusesAnOverlongInput() {
    assertThatThrownBy(() -> Code.parse(CodeKind.VOUCHER, CODE + " ".repeat(Code.LONGEST_INPUT)))
        .isInstanceOf(CodeRefused.class);
  }

  @Test
  void aRandomCodeIsReadBackAndNeverPrinted() {
    var code = Code.random(new SecureRandom());

    assertThat(Code.parse(CodeKind.INVITATION, code.text()).hash()).isEqualTo(code.hash());
    assertThat(code).hasToString("***");
  }
}
