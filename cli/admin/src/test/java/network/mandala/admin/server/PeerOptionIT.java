package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.fixtures.StubServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PeerOptionIT {
  private static final ChartValues NONE = ChartValues.EMPTY;
  private static final String NORTH = "/dns4/north.test/tcp/4001";

  @AutoClose private final StubServer provider = StubServer.start();

  @Test
  void aPeerTurnsOnAMarketThatOthersCanDialAndLaterRunsKeepIt() {
    var joined = choose(NONE, NONE, Distribution.K3S, "--peer", NORTH);

    assertThat(joined.asMap())
        .isEqualTo(
            ChartValues.parse(
                    List.of(
                        "network.enabled=true",
                        "network.bootstrapPeers=[" + NORTH + "]",
                        "network.announceAddresses=[/dns4/own.test/tcp/4001]",
                        "network.service={type: LoadBalancer, port: 4001, nodePort: 0}"))
                .asMap());
    var later = choose(joined, NONE, Distribution.K3S);
    assertThat(later.asMap()).isEqualTo(joined.asMap());
    assertThat(PeerOption.advice(later, "https://bridge.own.test").getFirst())
        .contains("TCP port 4001");
  }

  @Test
  void theBuiltInKubernetesLetsPeersInUntilTheServerLeaves() {
    var first = choose(NONE, NONE, Distribution.BUILT_IN, "--peer", "self");
    var left = choose(first, NONE, Distribution.BUILT_IN, "--peer", "none");

    assertThat(first.at("network.bootstrapPeers")).isEmpty();
    assertThat(first.text("network.service.nodePort")).isEqualTo("30401");
    assertThat(ServerSettings.peersProperty(first)).isEqualTo("peers=yes\n");
    assertThat(left.text("network.enabled")).isEqualTo("false");
    assertThat(ServerSettings.peersProperty(left)).isEmpty();
  }

  @Test
  void ofAUrlOnlyAFewWellFormedAddressesOfItsOwnAreTaken() {
    answer(
        """
        {"addresses": ["/dns4/a.test/tcp/1\\nx: y", "/ip4/1.2.3/tcp/1", "/dns4/a.test/tcp/70000", 7,
          "/dns4/a.test/tcp/1/p2p/11111111111111111111111111111111", "/dns4/a.test/tcp/1", "/ip4/192.0.2.1/tcp/2",
          "/ip6/2001:db8::1/tcp/3", "/dns/a.test/tcp/4", "/dns4/a.test/tcp/5"],
         "bootstrapPeers": ["/dns4/other.test/tcp/4001"]}
        """);

    var joined = choose(NONE, NONE, Distribution.K3S, "--peer", provider.url());

    assertThat(joined.at("network.bootstrapPeers"))
        .map(address -> address.asText())
        .containsExactly(
            "/dns4/a.test/tcp/1",
            "/ip4/192.0.2.1/tcp/2",
            "/ip6/2001:db8::1/tcp/3",
            "/dns/a.test/tcp/4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "<html>", "{\"bootstrapPeers\": [\"/dns4/other.test/tcp/4001\"]}"})
  void aUrlWithoutAnAddressIsRefused(String body) {
    answer(body);

    assertThatThrownBy(() -> choose(NONE, NONE, Distribution.K3S, "--peer", provider.url()))
        .hasMessageStartingWith(provider.url());
  }

  @Test
  void aWrongAddressAndAConflictWithTheValuesFileAreRefused() {
    var off = ChartValues.parse(List.of("network.enabled=false"));

    assertThatThrownBy(() -> choose(NONE, NONE, Distribution.K3S, "--peer", "north.test:4001"))
        .hasMessageContaining("--peer needs");
    assertThatThrownBy(() -> choose(NONE, off, Distribution.K3S, "--peer", NORTH))
        .hasMessageContaining("sets network.enabled");
  }

  private void answer(String body) {
    provider.on("/v2/network", exchange -> StubServer.respond(exchange, 200, body));
  }

  private static ChartValues choose(
      ChartValues earlier, ChartValues own, Distribution distribution, String... words) {
    return CommandLine.populateCommand(new PeerOption(), words)
        .choose(earlier, own, "own.test", distribution);
  }
}
