package network.mandala.cli.network;

import static network.mandala.cli.network.Offerings.announced;
import static network.mandala.cli.network.Offerings.ofModel;
import static network.mandala.cli.network.Offerings.peer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProvidersTest {
  private static final Map<String, String> NO_PINS = Map.of();
  private static final Providers PROVIDERS =
      new Providers(
          List.of(
              announced(1, ofModel("north", "tiny")),
              announced(2, ofModel("twin", "tiny")),
              announced(3, ofModel("twin", "tiny")),
              announced(4, ofModel(peer(9).text(), "tiny"))),
          Map.of(),
          Map.of());

  @Test
  void aNameThatOneKeyUsesOrAPeerIdLeadsToItsProvider() {
    assertThat(PROVIDERS.resolve("north", NO_PINS).author()).isEqualTo(peer(1));
    assertThat(PROVIDERS.resolve(peer(3).text(), NO_PINS).author()).isEqualTo(peer(3));
  }

  @Test
  void aNameThatTwoKeysUseIsRefusedWithBoth() {
    assertThatThrownBy(() -> PROVIDERS.resolve("twin", NO_PINS))
        .hasMessageContainingAll(peer(2).text(), peer(3).text());
  }

  @Test
  void aPinnedNameStaysWithItsKeyWhoeverElseUsesIt() {
    assertThat(PROVIDERS.resolve("twin", Map.of("twin", peer(3).text())).author())
        .isEqualTo(peer(3));
    assertThat(PROVIDERS.resolve("renamed", Map.of("renamed", peer(1).text())).author())
        .isEqualTo(peer(1));
  }

  @Test
  void anotherKeyDoesNotGetAPinnedNameWhileItsOwnerIsAway() {
    assertThatThrownBy(() -> PROVIDERS.resolve("north", Map.of("north", peer(8).text())))
        .hasMessageContainingAll(peer(8).text(), peer(1).text(), "mandala providers forget north");
  }

  @Test
  void aPeerIdNeverLeadsToAProviderThatOnlyCallsItselfSo() {
    assertThatThrownBy(() -> PROVIDERS.resolve(peer(9).text(), NO_PINS))
        .hasMessageContaining("no provider " + peer(9) + " is announced");
  }

  @Test
  void listsWarnOfNamesThatDoNotLeadToTheirProvider() {
    assertThat(PROVIDERS.all())
        .map(it -> PROVIDERS.nameWarning(it, NO_PINS))
        .containsExactly(
            "", "2 keys use this name", "2 keys use this name", "its name is another peer's ID");
    assertThat(PROVIDERS.all().subList(1, 3))
        .map(it -> PROVIDERS.nameWarning(it, Map.of("twin", peer(3).text())))
        .containsExactly("the name is pinned to another key", "");
  }
}
