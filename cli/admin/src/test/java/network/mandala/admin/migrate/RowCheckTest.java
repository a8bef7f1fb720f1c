package network.mandala.admin.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import network.mandala.admin.migrate.SourceRow.Member;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Role;
import network.mandala.identity.PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowCheckTest {
  private static final String ID = "ab".repeat(16);
  private static final List<Member> ONE = List.of(new Member(key(1), "2025-01-01 00:00:00"));

  @ParameterizedTest
  @CsvSource({
    "120.00000000, 120, 0",
    "120.00000001, 121, 1",
    "-120.90000000, -120, 1",
    "-0.50000000, 0, 1",
    "999999999999.99999999, 1000000000000, 1"
  })
  void roundsABalanceInTheTenantsFavorAndSaysSo(BigDecimal balance, long satoshis, int notes) {
    var project = RowCheck.of(row(ID, "mainnet", balance, "", ONE));

    assertThat(project.balanceSatoshis()).isEqualTo(satoshis);
    assertThat(project.notes()).hasSize(notes);
  }

  @ParameterizedTest
  @CsvSource({
    "ABABABABABABABABABABABABABABABAB, mainnet, 0, project_uuid",
    "abab, mainnet, 0, project_uuid",
    "abababababababababababababababab, regtest, 0, network",
    "abababababababababababababababab, mainnet, -1e19, balance"
  })
  void refusesARow(String id, String network, BigDecimal balance, String column) {
    assertThatThrownBy(() -> RowCheck.of(row(id, network, balance, "", ONE)))
        .hasMessageStartingWith(column);
  }

  @Test
  void theEarliestValidAdminsAreOwners() {
    var members =
        List.of(
            new Member("nobody", "1"),
            new Member(key(1), "2"),
            new Member(key(2), "2"),
            new Member(key(3), "3"));

    assertThat(RowCheck.of(row(ID, "mainnet", BigDecimal.ZERO, "", members)).admins())
        .containsExactly(
            new Admin(key(1), Role.OWNER),
            new Admin(key(2), Role.OWNER),
            new Admin(key(3), Role.ADMIN));
  }

  @Test
  void variablesBecomeTextAndWrongOnesAreCounted() {
    var config =
        "{\"A\": \"x\\ny\", \"B\": 3000, \"C\": {\"d\": true}, \"no name\": \"1\", \"E\": null}";

    var project = RowCheck.of(row(ID, "mainnet", BigDecimal.ZERO, config, ONE));

    assertThat(project.variables())
        .isEqualTo(Map.of("A", "x\ny", "B", "3000", "C", "{\"d\":true}"));
    assertThat(project.notes()).singleElement().asString().startsWith("2 of agent_config");
  }

  private static SourceRow row(
      String id, String network, BigDecimal balance, String config, List<Member> admins) {
    return new SourceRow(1, id, "", network, balance, "", false, config, "", "", admins);
  }

  private static String key(int number) {
    return PrivateKey.parse("%064x".formatted(number)).publicKey().hex();
  }
}
