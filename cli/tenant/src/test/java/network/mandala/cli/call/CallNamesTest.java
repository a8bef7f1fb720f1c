package network.mandala.cli.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mandala.cli.connection.ProjectNames;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallNamesTest {
  @ParameterizedTest
  @CsvSource({"ID/web, $1 shop/web", "project:ID, project:$1 shop", "demo/ID, demo/ID"})
  void myOwnProjectsAreShownByName(String stored, String shown) {
    var id = "a".repeat(32);
    var names = new ProjectNames(Map.of(id, "$1 shop"));

    assertThat(ListCommand.withName(stored.replace("ID", id), names))
        .isEqualTo(shown.replace("ID", id));
  }
}
