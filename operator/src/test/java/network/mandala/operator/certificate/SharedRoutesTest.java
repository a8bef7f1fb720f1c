package network.mandala.operator.certificate;

import static network.mandala.fixtures.StubServer.respond;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.fixtures.StubServer;
import org.junit.jupiter.api.Test;

class SharedRoutesTest {
  @Test
  void aDomainCountsAsSharedOnlyOnceItsRouteIsAccepted() throws IOException {
    var status = new AtomicInteger(400);
    var api = StubServer.start();
    api.on("/", call -> respond(call, status.get(), "{}"));
    var config = new ConfigBuilder(Config.empty()).withMasterUrl(api.url()).build();
    var accounts = Map.of("shop.test", "acme:other");
    var shared = new ArrayList<String>();
    var changed = new ArrayList<String>();
    try (api;
        var client = new KubernetesClientBuilder().withConfig(config).build();
        var routes = new SharedRoutes(client, CertificateTest.SETTINGS, "nginx")) {
      routes.update(accounts, shared::add, changed::add);
      routes.update(accounts, shared::add, changed::add);

      assertThat(routes.isRefused("shop.test")).isTrue();
      assertThat(shared).isEmpty();
      assertThat(changed).hasSize(1);

      status.set(200);
      routes.update(accounts, shared::add, changed::add);

      assertThat(routes.isRefused("shop.test")).isFalse();
      assertThat(shared).containsExactly("shop.test");
      assertThat(changed).hasSize(2);
    }
  }
}
