package network.mandala.admin.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceAddressTest {
  @ParameterizedTest
  @CsvSource({
    "mysql://u:plain@db:3306/old, db:3306/old, plain",
    "jdbc:mysql://u:a%40b@db/old?sslMode=REQUIRED, db/old, a@b",
    "mysql://u:p@ss/#+100%@[::1]:3306/old, [::1]:3306/old, p@ss/#+100%",
    "mysql://u@db/old, db/old, from the environment",
    "mysql://u:@db/old, db/old, ''"
  })
  void readsPasswordsAsPeopleWriteThemAndNeverPrintsThem(
      String url, String server, String password) {
    var address = SourceAddress.parse(url, Map.of("MYSQL_PWD", "from the environment"));

    assertThat(address.password()).isEqualTo(password);
    assertThat(address).hasToString(server);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://u:hunter2@db/old",
        "mysql://u:hunter2@db",
        "mysql://db/old?password=hunter2",
        "mysql://u:hunter2@db/old?allowLoadLocalInfile=true"
      })
  void refusesOtherFormsWithoutRepeatingThem(String url) {
    assertThatThrownBy(() -> SourceAddress.parse(url, Map.of()))
        .hasMessageContaining("must be mysql://USER:PASSWORD@HOST:PORT/DATABASE")
        .hasMessageNotContaining("hunter2");
  }
}
