package network.mandala.registry.download;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedProxyTest {

  @ParameterizedTest
  @CsvSource({
    "http://proxy.example:3128, '', HTTP @ proxy.example/<unresolved>:3128",
    "proxy.example, other.example, HTTP @ proxy.example/<unresolved>:80",
    "http://proxy.example:3128, 'other.example, .example.org', DIRECT",
    "http://proxy.example:3128, hub.example.org, DIRECT",
    "http://proxy.example:3128, b.example.org, HTTP @ proxy.example/<unresolved>:3128",
    "http://proxy.example:3128, *, DIRECT",
    "'', '', DIRECT"
  })
  void isTheWayToHostsThatNeedOne(String proxy, String without, String way) {
    var environment = Map.of("HTTPS_PROXY", proxy, "no_proxy", without);

    assertThat(NamedProxy.of(environment).select(URI.create("https://hub.example.org/a")))
        .singleElement()
        .hasToString(way);
  }
}
