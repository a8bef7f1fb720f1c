package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code network.enabled} adds to an installation. */
class MarketChartIT {
  private static final String MARKET = "mandala-market";
  private static final String PAYER =
      "fd1724385aa0c75b64fb78cd602fa1d991fdebf76b13c58ed702eac835e9f618";

  private static List<JsonNode> objects;

  @BeforeAll
  static void render() throws Exception {
    objects =
        Helm.objects(
            "--set",
            "domain=a.example,inference.sharedProjects={models},bridge.public.gpuTotal=2",
            "--set",
            "network.enabled=true,network.region=eu-west,network.announceCapacity=true,network.key.existingSecret=own",
            "--set",
            "network.bootstrapPeers={/dns4/peer.example/tcp/4001}",
            "--set",
            "network.service.type=LoadBalancer,network.announceAddresses={/dns4/a.example/tcp/4001}",
            "--set",
            "network.policy.models={tiny},network.policy.minPriceSatoshis=1000000",
            "--set",
            "network.policy.postpaidProject=network,network.policy.payers." + PAYER + "=acme");
  }

  @Test
  void thereIsNoMarketUnlessItIsAskedFor() throws Exception {
    var local = Helm.objects("--values", Helm.LOCAL);

    assertThat(local)
        .map(object -> object.at("/metadata/name").asText())
        .noneMatch(name -> name.startsWith(MARKET) || name.equals("mandala-network-key"));
    assertThat(marketProjects(local)).isEmpty();
  }

  @Test
  void onePodAtATimeHoldsTheKey() {
    var deployment = Helm.named(objects, "Deployment", MARKET).path("spec");

    assertThat(deployment.path("replicas").asInt()).isEqualTo(1);
    assertThat(deployment.at("/strategy/type").asText()).isEqualTo("Recreate");
    assertThat(deployment.findValuesAsText("secretName")).containsExactly("own");
    assertThat(Helm.ofKind(objects, "Secret").toString()).doesNotContain("mandala-network-key");
  }

  @Test
  void onlyThePortOfPeersIsExposed() {
    var service = Helm.named(objects, "Service", MARKET).path("spec");

    assertThat(service.path("type").asText()).isEqualTo("LoadBalancer");
    assertThat(service.findValuesAsText("targetPort")).containsExactly("p2p");
  }

  @Test
  void theBridgeAsksTheMarketThroughAServiceThatIsNotPublic() {
    var service = Helm.named(objects, "Service", MARKET + "-internal").path("spec");

    assertThat(service.has("type")).isFalse();
    assertThat(Helm.named(objects, "ConfigMap", "mandala-bridge").path("data").toString())
        .containsPattern(
            "marketUrl: http://mandala-market-internal.[a-z-]+.svc:" + service.at("/ports/0/port"));
  }

  @Test
  void itReachesSecretsOnlyInTheProjectsThatPay() throws Exception {
    assertThat(Helm.named(objects, "ClusterRole", MARKET).path("rules"))
        .isEqualTo(
            Helm.yaml(
                """
                - {apiGroups: [mandala.network], resources: [runners], verbs: [list, watch]}
                - apiGroups: [mandala.network]
                  resources: [projects]
                  resourceNames: [acme, network]
                  verbs: [list, watch]
                """));
    assertThat(objects)
        .map(object -> object.at("/roleRef/name").asText())
        .doesNotContain("mandala-market-tenant");
    assertThat(marketProjects(objects)).map(JsonNode::asText).containsExactly("acme", "network");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ledger.enabled=false                       | network.enabled: needs ledger.enabled
          network.policy.payers.alice=demo           | invalid propertyName 'alice'
          network.bootstrapPeers={peer.example:4001} | at '/network/bootstrapPeers/0'
          """)
  void refusesValuesThatCannotWork(String set, String message) throws Exception {
    var outcome = Helm.template("--set", "domain=a.example,network.enabled=true," + set);

    assertThat(outcome.output()).contains(message);
  }

  /** The market's own tests read the file; {@code -Dgolden.write} rewrites it. */
  @Test
  void writesTheConfigurationThatTheMarketReads() throws Exception {
    var file = Path.of("../services/market/src/test/resources/chart/market.yaml");
    var config = Helm.named(objects, "ConfigMap", MARKET).at("/data/market.yaml").asText();
    if (System.getProperty("golden.write") != null) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, config);
    }

    assertThat(file).hasContent(config);
  }

  private static JsonNode marketProjects(List<JsonNode> installation) throws Exception {
    var config = Helm.named(installation, "ConfigMap", "mandala-operator").at("/data/config.yaml");
    return Helm.yaml(config.asText()).at("/market/projects");
  }
}
