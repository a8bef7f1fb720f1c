package network.mandala.cli.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import network.mandala.cli.connection.ProjectNames;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PayeeTest {
  private static final String ID = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";
  private static final ProjectNames OWN =
      new ProjectNames(
          Map.of(
              ID,
              "tea/cake",
              "b".repeat(32),
              "farm",
              "c".repeat(32),
              "farm",
              "d".repeat(32),
              "shop-k7x2p4"));

  @ParameterizedTest
  @ValueSource(strings = {ID + "/web", "bakery-k7x2p4/web", "web", "/web"})
  void anIdAnAddressOrAMalformedValueIsSentAsItIs(String argument) {
    var payee = Payee.resolve(argument, OWN);

    assertThat(payee.agent()).isEqualTo(argument);
    assertThat(payee.note()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "tea/cake/web, " + ID + "/web, means your project",
    "https://web.farm.example.com/, farm/web, a custom domain does not work",
    "bakery/web, bakery/web, whoever owns it"
  })
  void theUserIsToldHowANameOrUrlWasRead(String argument, String agent, String note) {
    var payee = Payee.resolve(argument, OWN);

    assertThat(payee.agent()).isEqualTo(agent);
    assertThat(payee.note().orElseThrow()).contains(note);
  }

  @ParameterizedTest
  @CsvSource({"farm/web, several of your projects", "shop-k7x2p4/web, may be another project"})
  void aNameThatMayMeanTwoProjectsIsRefused(String argument, String reason) {
    assertThatThrownBy(() -> Payee.resolve(argument, OWN)).hasMessageContaining(reason);
  }
}
