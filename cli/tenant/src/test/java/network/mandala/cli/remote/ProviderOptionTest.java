package network.mandala.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import network.mandala.cli.CommandRun;
import network.mandala.tenant.client.BridgeUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderOptionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          agent delete shop -p demo --provider a --provider b                        | only 'agent push' takes several
          agent list --provider a --remote http://bridge.test                        | both name a provider
          agent push --image shop -p demo --provider a --no-mdns --kubeconfig /none  | name one of them
          agent push --image shop -p demo --no-mdns --kubeconfig /none               | need --provider NAME
          """)
  void anUnclearTargetIsRefused(String words, String refusal) {
    var run = CommandRun.of("", words);

    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).contains(refusal);
  }

  @Test
  void aBridgeBelongsToThePeerAndNotToItsName(@TempDir Path folder) {
    var known = new KnownProviders(folder);
    var bridge = BridgeUrl.parse("https://bridge.test");
    known.pin("north", "first");
    known.rememberBridge("first", bridge);

    known.pin("north", "second");
    assertThat(known.bridge("north")).as("the first pin stays").isEqualTo(bridge);

    known.forget("north");
    known.pin("north", "second");
    assertThat(known.bridge("first")).isEqualTo(bridge);
    assertThatThrownBy(() -> known.bridge("north")).hasMessageContaining("you have not pushed");
  }
}
