package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.YearMonth;
import network.mandala.tenant.api.error.TenantError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementViewsTest {
  private static final Instant NOW = Instant.parse("2026-03-31T23:59:59Z");

  @ParameterizedTest
  @CsvSource({",2026-03", "2026-03,2026-03", "2000-01,2000-01"})
  void aMonthThatHasBegunIsRead(String text, YearMonth month) {
    assertThat(StatementViews.month(text, NOW)).isEqualTo(month);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "March", "2026-3", "2026-13", "2026-03-01", "2026-04", "-2026-01"})
  void anythingElseIsRefusedWithAnExample(String text) {
    assertThatThrownBy(() -> StatementViews.month(text, NOW))
        .isInstanceOf(TenantError.class)
        .hasMessageStartingWith("month must be")
        .hasMessageEndingWith("2026-03");
  }
}
