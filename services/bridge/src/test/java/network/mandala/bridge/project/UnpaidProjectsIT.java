package network.mandala.bridge.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import network.mandala.accounting.money.Satoshis;
import network.mandala.bridge.testing.SignUpRig;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.Catalog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Projects before their first deposit. What the operator does, the test does. */
class UnpaidProjectsIT {
  @RegisterExtension static final ApiServer API = ApiServer.alone();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.alone();

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final Duration WEEK = Duration.ofDays(7);

  @AutoClose private SignUpRig rig;

  @Test
  void strangersShareOneLimitThatKeepsNoInvitedKeyOut() {
    start(2);
    var first = rig.newcomer().createProject();
    rig.newcomer().createProject();
    var third = rig.newcomer();

    assertThat(third.call("/project/create", "{}", 403).toString()).contains("too many unpaid");
    started(first);
    await().atMost(SOON).untilAsserted(third::createProject);

    var guest = rig.newcomer();
    rig.call(
        rig.provider(),
        "POST",
        "/provider/invitations",
        "{'identityKey': '" + guest.key() + "'}",
        201);
    guest.createProject();
  }

  @Test
  void olderClientsReadAnUnpaidProjectAndStoreSettingsInAnEarlyNamespace() throws Exception {
    start(10);
    var owner = rig.newcomer();
    var id = owner.createProject();
    var other = owner.createProject();
    var settings = "{\"config\": {\"A\": \"b\"}}";
    for (var route : List.of("info", "deploy", "deploys/list", "admins/list", "logs/project")) {
      owner.call("/project/" + id + "/" + route, "{}", 200);
    }
    assertThat(FirstDeposit.isAwaitedEmpty(stored(id))).isTrue();

    var stores =
        CompletableFuture.supplyAsync(
            () -> owner.call("/project/" + id + "/agent/config", settings, 200),
            Thread::startVirtualThread);
    await().atMost(SOON).until(() -> !FirstDeposit.isAwaitedEmpty(stored(id)));
    rig.bridge().give(id, Namespaces.ofProject(id));
    stores.get();

    assertThat(owner.call("/project/" + id + "/info", "{}", 200).at("/agentConfig/A").asText())
        .isEqualTo("b");
    assertThat(owner.call("/project/" + other + "/agent/config", settings, 403).toString())
        .contains("top up a project first");
    owner.call("/project/create", "{\"requiresBlockchainFunding\": true}", 403);
  }

  @Test
  void withoutRightsInANamespaceListsAreEmptyAndOtherCallsSayWhatToPay() {
    start(0);
    var project = stored(rig.newcomer().createProject());
    ProjectHandler refused =
        (_, _) -> {
          throw new KubernetesClientException("forbidden", 403, null);
        };
    var unpaid = new UnpaidProjects(null, new ProjectBalances(MYSQL.ledger().accounts()), null);

    var list = unpaid.serving(Catalog.get("agent.list"), refused).answer(null, project);

    assertThat(list.body()).asString(StandardCharsets.UTF_8).contains("[]");
    assertThatThrownBy(() -> UnpaidProjects.explained(refused).answer(null, project))
        .isInstanceOfSatisfying(
            Refusal.class,
            e ->
                assertThat(e.reply().body())
                    .asString(StandardCharsets.UTF_8)
                    .contains("reaches 900 satoshis"));
  }

  @Test
  void aCallRightAfterTheDepositSeesTheStartedProject() {
    start(0);
    var id = rig.withAccount(rig.newcomer().createProject());
    var before = stored(id);
    before.setStatus(new ProjectStatus(1L, id, null, null, null, 0, List.of()));
    MYSQL.ledger().journal().credit(id, Satoshis.of(900), id, "test", "test");

    try (var store = ProjectStore.watch(API.client())) {
      var handler =
          new UnpaidProjects(store, new ProjectBalances(MYSQL.ledger().accounts()), null)
              .onceStarted(
                  (_, project) ->
                      Reply.json(FirstDeposit.isAwaited(project) ? 503 : 200, Map.of()));
      var answer =
          CompletableFuture.supplyAsync(
              () -> handler.answer(null, before), Thread::startVirtualThread);
      started(id);

      assertThat(answer.join().status()).isEqualTo(200);
    }
  }

  @Test
  void onlyAnOldProjectWithoutDataMoneyOrPaymentExpires() {
    start(0);
    var owner = rig.newcomer();
    var empty = rig.withAccount(owner.createProject());
    var withMoney = rig.withAccount(owner.createProject());
    MYSQL.ledger().journal().credit(withMoney, Satoshis.of(1), withMoney, "test", "test");
    var withPayment = pendingPayment(rig.withAccount(owner.createProject()));
    var withDeposit =
        pending(
            owner.createProject(),
            """
        insert into deposit (network, txid, output, address, project_id, satoshis, state, needed,
          seen_at, due_at)
        values ('test', :id, 0, :id, :id, 1, 'OPEN', 1, utc_timestamp(), '9999-01-01')
        """);
    var withInvoice =
        pending(
            owner.createProject(),
            """
        insert into bridge_invoice (payment_hash, project_id, payment_request, satoshis,
          btc_satoshis, expires_at, due_at)
        values (:id, :id, '', 1, 1, '9999-01-01', '9999-01-01')
        """);
    var withNamespace = owner.createProject();
    rig.bridge().give(withNamespace, Namespaces.ofProject(withNamespace));
    var withLinks = owner.createProject();
    new JdbiServiceLinks(MYSQL.ledger().database())
        .replace(withLinks, List.of(new JdbiServiceLinks.Link("A", "https://example.org")));
    var running = started(owner.createProject());
    var blocked = owner.createProject();
    FieldManager.CLI.merge(
        API.client().resource(stored(blocked)),
        Map.of("spec", Map.of("block", Map.of("reason", "spam"))));
    FieldManager.CLI.apply(API.client(), Project.class, null, "of-the-provider", Map.of());

    sweep(WEEK, WEEK.minusHours(1));
    sweep(Duration.ZERO, WEEK.plusHours(1));
    assertThat(stored(empty)).isNotNull();
    sweep(WEEK, WEEK.plusHours(1));

    assertThat(stored(empty)).isNull();
    assertThat(
            List.of(
                withMoney,
                withPayment,
                withDeposit,
                withInvoice,
                withNamespace,
                withLinks,
                blocked,
                running,
                "of-the-provider"))
        .allSatisfy(id -> assertThat(stored(id)).isNotNull());
  }

  @Test
  void theLifetimeStartsAgainAfterABlock() {
    start(0);
    var id = rig.withAccount(rig.newcomer().createProject());
    var project = stored(id);
    var at = Instant.now().plus(WEEK).truncatedTo(ChronoUnit.SECONDS).toString();
    var lifted = new Condition(at, "", 1L, "Unblocked", "False", "Blocked");
    project.setStatus(new ProjectStatus(1L, id, null, null, null, 0, List.of(lifted)));
    API.client().resource(project).updateStatus();

    sweep(WEEK, WEEK.plusHours(1));
    assertThat(stored(id)).isNotNull();

    sweep(WEEK, WEEK.plus(WEEK).plusHours(1));
    assertThat(stored(id)).isNull();
  }

  @Test
  void aProjectThatChangedAfterTheCheckIsNotDeleted() {
    start(0);
    var id = rig.newcomer().createProject();
    var checked = stored(id);
    started(id);

    try (var store = ProjectStore.watch(API.client())) {
      assertThat(store.deleteIfUnchanged(checked)).isFalse();
    }
    assertThat(stored(id)).isNotNull();
  }

  private void start(int mostUnpaid) {
    var projects = API.client().resources(Project.class);
    projects.list().getItems().stream()
        .filter(FirstDeposit::appliesTo)
        .forEach(project -> API.client().resource(project).delete());
    rig =
        new SignUpRig(
            API,
            MYSQL,
            Map.of(
                "PROJECT_TEMPLATE_DEPOSIT_SATOSHIS",
                "900",
                "PROJECT_MOST_UNPAID",
                Integer.toString(mostUnpaid)));
  }

  private static void sweep(Duration lifetime, Duration later) {
    try (var store = ProjectStore.watch(API.client())) {
      new UnpaidExpiry(
              store,
              lifetime,
              new JdbiProjectHoldings(MYSQL.ledger().database())::any,
              Clock.offset(Clock.systemUTC(), later))
          .sweep();
    }
  }

  private static String pendingPayment(String id) {
    return pending(
        id,
        """
        insert into bridge_payment (txid, output, prefix, suffix, sender, network, project_id,
          required, satoshis, state, why, received_at)
        values (:id, 0, :id, '', '', 'test', :id, 1, 1, 'RECEIVED', '', utc_timestamp(6))
        """);
  }

  private static String pending(String id, String insert) {
    MYSQL.ledger().database().inTransaction(tx -> tx.createUpdate(insert).bind("id", id).execute());
    return id;
  }

  private static String started(String id) {
    var project = stored(id);
    var ready = new Condition("2026-01-01T00:00:00Z", "", 1L, "Ready", "True", "NamespaceReady");
    project.setStatus(
        new ProjectStatus(1L, id, Namespaces.ofProject(id), null, null, 0, List.of(ready)));
    API.client().resource(project).updateStatus();
    return id;
  }

  private static Project stored(String id) {
    return API.client().resources(Project.class).withName(id).get();
  }
}
