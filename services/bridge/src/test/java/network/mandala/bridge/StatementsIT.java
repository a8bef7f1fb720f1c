package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.testing.ApiServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class StatementsIT {
  private static final String ALL = "/v2/provider/statement";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @Test
  void aTenantSeesItsOwnProjectAndOnlyTheProviderSeesAll() {
    var providerKey = WalletKey.parse("76".repeat(32)).publicKey().hex();
    try (var bridge =
        RunningBridge.start(api, mysql, Map.of("PROVIDER_KEYS", "['" + providerKey + "']"))) {
      var provider = ApiTenant.create(bridge, api, mysql.ledger(), "76", 300);
      var tenant = ApiTenant.create(bridge, api, mysql.ledger(), "77", 50);

      var own = tenant.call("billing.statement", "{}");
      var funds = tenant.call("billing.balance", "{}");
      var hours = tenant.call("billing.history", "{'days': 2}");
      var days = tenant.call("billing.history", "{}");

      assertThat(own.findValuesAsText("projectId")).containsExactly(tenant.project());
      assertThat(own.path("closingSatoshis").asLong()).isEqualTo(50);
      assertThat(funds.path("grantedSatoshis").asLong()).isEqualTo(50);
      assertThat(hours.path("stepSeconds").asLong()).isEqualTo(3600);
      assertThat(hours.at("/points/47/balanceSatoshis").asLong()).isEqualTo(50);
      assertThat(days.path("points")).hasSize(30);
      assertThat(days.findValuesAsText("paidSatoshis")).containsOnlyOnce("50");
      assertThat(tenant.refused("billing.history", "{'days': 401}", 400)).contains("1 to 400");
      assertThat(tenant.refused("billing.statement", "{'month': 'May'}", 400)).contains("month");
      assertThat(provider.ok("GET", ALL, "", Map.of()).path("closingSatoshis").asLong())
          .isEqualTo(350);
      assertThat(
              provider
                  .send("GET", ALL + "?month=2020-01", "", Map.of())
                  .body()
                  .path("month")
                  .asText())
          .isEqualTo("2020-01");
      assertThat(provider.send("GET", ALL + "?month=May", "", Map.of()).status()).isEqualTo(400);
      assertThat(tenant.send("GET", ALL, "", Map.of()).status()).isEqualTo(403);
    }
  }
}
