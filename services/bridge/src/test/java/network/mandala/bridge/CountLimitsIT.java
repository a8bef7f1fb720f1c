package network.mandala.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.bridge.testing.ApiTenant;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.registry.PushAccess;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tenant with only a key meets a limit, does what its message says, and succeeds. */
class CountLimitsIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;
  private static int keys = 0xe0;

  private ApiTenant tenant;

  @BeforeAll
  static void start() {
    bridge =
        RunningBridge.start(
            api, mysql, Map.of("PROJECT_MOST_FREE", "2", "LIMIT_ADDRESS_PER_SECOND", "0"));
  }

  @BeforeEach
  void aProjectWithAnAgent() {
    tenant = ApiTenant.create(bridge, api, mysql.ledger(), Integer.toHexString(keys++), 1000);
    var secret = new SecretBuilder().withNewMetadata().withName(PushAccess.SECRET).endMetadata();
    api.client().secrets().inNamespace(tenant.namespace()).resource(secret.build()).create();
    FieldManager.BRIDGE.apply(
        api.client(),
        Agent.class,
        tenant.namespace(),
        "shop",
        Map.of("source", Map.of("image", "a")));
    var agent =
        api.client()
            .resources(Agent.class)
            .inNamespace(tenant.namespace())
            .withName("shop")
            .require();
    agent.setStatus(
        Serialization.unmarshal(
            "---\nreleases: [{id: r1, image: a, configHash: a, state: Active, createdAt: '2026-01-01T00:00:00Z'}]",
            AgentStatus.class));
    api.client().resource(agent).updateStatus();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          key   | {}                                         | api_key      | hint, per_minute, budget
          token | {'role': 'viewer', 'lifetimeSeconds': 600} | bridge_token | role, created_by, expires_at
          """)
  void aRevokedCredentialMakesRoom(String kind, String request, String table, String columns) {
    long first = tenant.call(kind + ".create", request).findPath("id").asLong();
    var copies =
        """
        insert into %1$s (hash, project_id, name, created_at, %2$s)
        with recursive copy (n) as (select 1 union all select n + 1 from copy where n < 999)
        select random_bytes(32), project_id, name, created_at, %2$s from %1$s, copy where id = ?
        """
            .formatted(table, columns);
    mysql.ledger().database().inTransaction(tx -> tx.execute(copies, first));

    assertThat(tenant.refused(kind + ".create", request, 400))
        .contains("at most 1000 active " + kind, "revoke one");

    tenant.call(kind + ".revoke", "{'id': %d}".formatted(first));
    tenant.call(kind + ".create", request);
  }

  @Test
  void aProjectThatWasJustMadeMakesRoomWhenItIsDeleted() {
    var second = tenant.ok("POST", "/v2/projects", "{}", Map.of()).path("id").asText();
    assertThat(tenant.send("POST", "/v2/projects", "{}", Map.of()).body().toString())
        .contains("2 unfunded projects", "delete one");

    await()
        .until(() -> tenant.send("DELETE", "/v2/projects/" + second, "", Map.of()).status() == 202);

    await().until(() -> tenant.send("GET", "/v2/projects/" + second, "", Map.of()).status() == 404);
    tenant.ok("POST", "/v2/projects", "{}", Map.of());
  }

  @Test
  void aRemovedVariableMakesRoom() {
    var all =
        IntStream.range(0, 200).mapToObj("'V%d': ''"::formatted).collect(Collectors.joining(","));
    var set = "{'agent': 'shop', 'variables': {%s}}";
    tenant.call("variable.set", set.formatted(all));

    assertThat(tenant.refused("variable.set", set.formatted("'MORE': '1'"), 400))
        .contains("spec.env", "at most 200", "Remove");

    tenant.call("variable.unset", "{'agent': 'shop', 'names': ['V0']}");
    tenant.call("variable.set", set.formatted("'MORE': '1'"));
  }

  @Test
  void aValueThatIsTooLongForAVariableFitsIntoASecret() {
    var set = "{'agent': 'shop', '%s': {'LONG': '%s'}}";

    assertThat(tenant.refused("variable.set", set.formatted("variables", "x".repeat(32_769)), 400))
        .contains("LONG", "32768", "as a secret")
        .doesNotContain("xxx");
    assertThat(tenant.refused("variable.set", set.formatted("secrets", "x".repeat(128 << 10)), 400))
        .contains("at most 128", "into a file");

    tenant.call("variable.set", set.formatted("secrets", "x".repeat(32_769)));
  }

  @Test
  void aRemovedDomainMakesRoom() {
    var domain = "{'host': 'd%d.shop.test', 'agent': 'shop'}";
    IntStream.range(0, 20).forEach(i -> tenant.call("domain.add", domain.formatted(i)));

    assertThat(tenant.refused("domain.add", domain.formatted(20), 400))
        .contains("spec.domains", "at most 20", "Remove")
        .doesNotContain("<nil>");

    tenant.call("domain.remove", "{'host': 'd0.shop.test'}");
    tenant.call("domain.add", domain.formatted(20));
  }

  @Test
  void aOneOffPodThatEndsMakesRoom() {
    var pod = "{'agent': 'shop', 'id': '0000000%d'}";
    IntStream.range(0, 5).forEach(i -> tenant.call("one-off.hold", pod.formatted(i)));

    assertThat(tenant.refused("one-off.hold", pod.formatted(5), 409))
        .contains("5 one-off pods", "wait for one to end");
    tenant.call("one-off.hold", pod.formatted(4));

    tenant.call("one-off.release", pod.formatted(0));
    tenant.call("one-off.hold", pod.formatted(5));
  }

  @Test
  void aOneOffPodWithoutQuotaSaysHowToFreeSome() {
    var pod = "{'agent': 'shop', 'id': '00000000'}";
    tenant.call("one-off.hold", pod);
    var refusal =
        new EventBuilder()
            .withNewMetadata()
            .withName("refused")
            .withNamespace(tenant.namespace())
            .endMetadata()
            .withNewInvolvedObject()
            .withName("shop-run-00000000")
            .withNamespace(tenant.namespace())
            .endInvolvedObject()
            .withReason("FailedCreate")
            .withMessage("pods \"a\" is forbidden: exceeded quota: mandala, requested: pods=1");
    api.client().resource(refusal.build()).create();

    assertThat(tenant.call("one-off.get", pod).toString()).contains("pods=1", "suspend or delete");
  }

  @Test
  void aSecretIsStoredOnceTheQuotaHasRoom() {
    var set = "{'agent': 'shop', 'secrets': {'A%d': '1'}}";
    var attempt = new AtomicInteger();
    useSecrets(500);

    // The API server learns of a quota a moment later.
    await()
        .untilAsserted(
            () ->
                assertThat(
                        tenant.refused(
                            "variable.set", set.formatted(attempt.incrementAndGet()), 409))
                    .contains("count/secrets", "Delete a workload, or use a second project"));

    useSecrets(499);
    await().untilAsserted(() -> tenant.call("variable.set", set.formatted(0)));
  }

  /** Counts them as the quota controller would. */
  private void useSecrets(int count) {
    var hard = Map.of("count/secrets", Quantity.parse("500"));
    var quota =
        new ResourceQuotaBuilder()
            .withNewMetadata()
            .withName("mandala")
            .withNamespace(tenant.namespace())
            .endMetadata()
            .withNewSpec()
            .withHard(hard)
            .endSpec()
            .build();
    api.client().resource(quota).serverSideApply();
    quota.setStatus(
        new ResourceQuotaStatus(
            hard, Map.of("count/secrets", Quantity.parse(String.valueOf(count)))));
    api.client().resource(quota).updateStatus();
  }
}
