package network.mandala.market;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.p2p.P2pProgram;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Markets as 'server up --peer' sets them up: they host agents, and sell no model. */
class JoiningIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();

  @TempDir Path folder;

  @Test
  void aMarketThatDialsTheAddressOfAnotherIsListedThereAndListsIt() throws IOException {
    try (var north = start("north", "0b", "")) {
      var address = listing(north).at("/addresses/0").asText();
      try (var south = start("south", "0c", address)) {
        eventually().until(() -> listing(north).path("providers").size() == 1);
        eventually().until(() -> listing(south).path("providers").size() == 1);

        assertThat(listing(north).findValuesAsText("bridgeUrl"))
            .containsExactly("https://south.test");
        assertThat(listing(south).findValuesAsText("name")).containsExactly("north");
        assertThat(listing(south).at("/bootstrapPeers/0").asText()).isEqualTo(address);
      }
    }
  }

  private static JsonNode listing(MarketProcess market) throws IOException {
    var url = URI.create("http://127.0.0.1:" + market.healthPort() + "/network").toURL();
    try (var body = url.openStream()) {
      return Json.PLAIN.readTree(body);
    }
  }

  private MarketProcess start(String name, String seed, String bootstrap) throws IOException {
    String address;
    try (var free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      address = "/ip4/127.0.0.1/tcp/" + free.getLocalPort();
    }
    var yaml =
        """
        name: %s
        bridge: {url: "https://%<s.test"}
        p2pProgram: %s
        keyFile: %s
        pricesFile: %s
        listenAddress: %s
        announceAddresses: [%<s]
        bootstrapPeers: [%s]
        health: {port: 0}
        """
            .formatted(
                name,
                P2pProgram.find(),
                Files.writeString(folder.resolve(name + ".key"), seed.repeat(32)),
                Files.writeString(folder.resolve(name + ".json"), "{\"version\": 1}"),
                address,
                bootstrap);
    var file = Files.writeString(folder.resolve(name + ".yaml"), yaml);
    var market =
        new MarketProcess(
            ConfigReader.load(file, Map.of(), MarketConfig::read),
            new KubernetesClientBuilder().withConfig(API.config()).build(),
            Clock.systemUTC(),
            () -> {});
    market.start();
    return market;
  }
}
