package network.mandala.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleValuesIT {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          console.enabled=true                              | https://console.a.example     | mandala-console-tls
          console.host=b.example,console.tlsSecretName=own  | https://b.example             | own
          url.scheme=http,url.port=8080                     | http://console.a.example:8080 | ''
          bridge.ingress.enabled=false,console.host=c.a.example | https://c.a.example       | mandala-console-tls
          """)
  void theBridgeAndTheIngressAgreeOnTheHost(String values, String url, String secret)
      throws Exception {
    var objects = render(values);

    var ingress = Helm.named(objects, "Ingress", "mandala-console").path("spec");
    assertThat(url(objects)).isEqualTo(url);
    assertThat(ingress.at("/rules/0/host").asText()).isEqualTo(URI.create(url).getHost());
    assertThat(ingress.at("/tls/0/secretName").asText()).isEqualTo(secret);
  }

  @ParameterizedTest
  @ValueSource(strings = {"console.enabled=false", "bridge.ingress.enabled=false"})
  void itIsOffWhereAskedAndWhereTheApiHasNoRoute(String values) throws Exception {
    var objects = render(values);

    assertThat(url(objects)).isEmpty();
    assertThat(objects).noneMatch(it -> it.at("/metadata/name").asText().equals("mandala-console"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.example", "example", "bridge.a.example", "shop.demo.a.example"})
  void aHostThatAgentsOrOtherPartsShareIsRefused(String host) {
    assertThatThrownBy(() -> render("console.host=" + host))
        .hasMessageContaining("console.host: " + host);
  }

  private static List<JsonNode> render(String values) throws Exception {
    return Helm.objects("--set", "domain=a.example," + values);
  }

  private static String url(List<JsonNode> objects) throws Exception {
    var config = Helm.named(objects, "ConfigMap", "mandala-bridge").at("/data/bridge.yaml");
    return Helm.yaml(config.asText()).at("/console/url").asText();
  }
}
