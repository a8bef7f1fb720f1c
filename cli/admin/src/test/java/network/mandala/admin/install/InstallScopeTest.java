package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import network.mandala.admin.preflight.ChartValues;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstallScopeTest {

  @Test
  void theConsoleWaitsForOneMoreImageAndKeepsTheUsersSwitch() {
    var given = ChartValues.parse(List.of("network.enabled=true"));

    assertThat(InstallScope.CONSOLE.images(given))
        .filteredOn(image -> !InstallScope.FIRST_AGENT.images(given).contains(image))
        .containsExactly("bridge");
    assertThat(InstallScope.CONSOLE.chartValues())
        .doesNotContainKey("bridge")
        .containsEntry("gateway", Map.of("enabled", false));
  }

  @Test
  void theMarketIsBuiltOnlyIfTheNetworkIsEnabledAndNeverForTheFirstAgent() {
    var enabled = ChartValues.parse(List.of("network.enabled=true"));

    assertThat(InstallScope.ALL.images(enabled)).contains("operator", "market");
    assertThat(InstallScope.ALL.images(ChartValues.EMPTY)).doesNotContain("market");
    assertThat(InstallScope.FIRST_AGENT.images(enabled)).doesNotContain("market");
  }

  @Test
  void theBackupsImageIsBuiltForHelmTestAlsoWithoutASchedule() {
    var scheduled = ChartValues.parse(List.of("backup.schedule=0 3 * * *"));

    assertThat(InstallScope.ALL.images(scheduled)).contains("operator", "backup");
    assertThat(InstallScope.ALL.images(ChartValues.EMPTY)).contains("backup");
    assertThat(InstallScope.FIRST_AGENT.images(scheduled)).doesNotContain("backup");
  }

  @Test
  void valuesOnTheCommandLineAreYaml() {
    var values = ChartValues.parse(List.of("a.b=1", "a.b=2", "a.c=[x, y]", "d=", "e=k=v"));

    assertThat(values.asMap())
        .isEqualTo(Map.of("a", Map.of("b", 2, "c", List.of("x", "y")), "d", "", "e", "k=v"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"network.enabled", "=true", "a..b=1", "a=[x"})
  void aMalformedValueIsRefused(String assignment) {
    assertThatThrownBy(() -> ChartValues.parse(List.of(assignment)))
        .hasMessageStartingWith("--set");
  }
}
