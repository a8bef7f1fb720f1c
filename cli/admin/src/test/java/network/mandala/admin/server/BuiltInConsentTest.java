package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuiltInConsentTest {
  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "no", "yesterday"})
  void withoutAYesNothingIsInstalledAndBothWaysOnAreNamed(String answer) {
    assertThatThrownBy(() -> BuiltInConsent.require(_ -> answer))
        .hasMessageContainingAll("get.k3s.io", "--allow-unsupported-kubernetes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"y", " Yes "})
  void aPersonWhoAgreesGoesOn(String answer) {
    assertThatNoException().isThrownBy(() -> BuiltInConsent.require(_ -> answer));
  }
}
