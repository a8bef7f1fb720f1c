package network.mandala.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class VerificationViewTest {
  @Test
  void anEmptyChainIsNotCalledValid() {
    assertThat(new VerificationView(0, 0, 0, 0, 0, "02ab", List.of()).text())
        .contains("there are no receipts")
        .doesNotContain("valid");
  }

  @Test
  void aValidChainNamesItsSigner() {
    assertThat(new VerificationView(2, 1, 2, 3000, 3, "02ab", List.of()).text())
        .contains("are valid", "signed by 02ab");
  }
}
