package network.mandala.operator.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.price.PriceListJson;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Contacts;
import network.mandala.crds.project.Funding;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.StoreRecords;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.apikey.ApiKey;
import network.mandala.ledger.apikey.ApiKeySecret;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.StoreMark;
import network.mandala.ledger.journal.Entry;
import network.mandala.ledger.journal.EntryQuery;
import network.mandala.ledger.project.JdbiProjectAddresses;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.WorkloadKind;
import network.mandala.operator.testing.RecordedEvents;
import network.mandala.operator.testing.TestInstallation;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.TestRegistry;
import network.mandala.operator.testing.Writes;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.service.TenantService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Funding, suspension and top-ups, on a real API server and a real MySQL. */
class FundingOnTheApiServerIT {

  @RegisterExtension static final ApiServer api = ApiServer.aloneWithControllers();

  @RegisterExtension static final MySqlServer mysql = MySqlServer.alone();

  private static final Duration SOON = Duration.ofSeconds(40);
  private static final long WELCOME = 5_000;

  @TempDir private static Path folder;
  private static Map<String, String> settings;
  private static Ledger ledger;
  private static TestRegistry registry;
  private static Service activator;
  private TestOperator operator;

  @BeforeAll
  static void start() throws IOException {
    ledger = mysql.ledger();
    var secret = TestInstallation.ledgerSecret(folder, mysql.settings());
    TestKeys.write(folder);
    registry = TestRegistry.start(folder, TestRegistry.lastingPort());
    settings =
        registry.operatorSettings(
            Map.of(
                "MANDALA_CONFIG_ACTIVATOR_ENABLED",
                "true",
                "MANDALA_CONFIG_INFERENCE_AGENTS_URL",
                "http://gateway.test/v1",
                "MANDALA_CONFIG_LEDGER_FOLDER",
                secret.toString(),
                "MANDALA_CONFIG_FUNDING_POLL_INTERVAL",
                "200ms",
                "MANDALA_CONFIG_FUNDING_WELCOME_SATOSHIS",
                String.valueOf(WELCOME),
                "MANDALA_CONFIG_FUNDING_TOP_UP_URL",
                "https://pay.example.org/{project}"));
    api.client().resource(TestResources.namespace("mandala-system")).serverSideApply();
    activator = api.client().resource(TestActivator.service()).serverSideApply();
  }

  @AfterAll
  static void stop() {
    api.client().resource(activator).delete();
    registry.close();
  }

  @AfterEach
  void end() {
    operator.close();
  }

  @Test
  void theStatusShowsTheDepositAddressWhileTheBridgeOffersIt() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "paid");
    var sql = ledger.database().jdbi();

    sql.useHandle(
        tx ->
            tx.execute(
                "insert into deposit_address values ('1Address', ?, 'main', '02', true, true, now(), null, now(), utc_timestamp(6))",
                project("paid").getStatus().projectId()));
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> project("paid").getStatus().balance().depositAddress().equals("1Address"));

    sql.useHandle(
        tx ->
            tx.execute(
                "update deposit_address set offered = false, changed_at = utc_timestamp(6)"));
    await()
        .atMost(SOON)
        .until(() -> project("paid").getStatus().balance().depositAddress() == null);
    tenant.leave();
  }

  @Test
  void theLedgerKnowsEachProjectAsItIsAndWelcomesItOnce() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "known");
    var id = project("known").getStatus().projectId();

    await().atMost(SOON).untilAsserted(() -> assertThat(balance("known")).isEqualTo(WELCOME));
    assertThat(funded("known").getReason()).isEqualTo("Funded");
    assertThat(ledger.projects().byId(id).orElseThrow().namespace()).isEqualTo(tenant.namespace());

    edit(
        "known",
        spec ->
            with(
                spec,
                new Funding(
                    null,
                    null,
                    List.of(700L, -3L),
                    new Contacts(
                        List.of("ada@example.org"), List.of("https://hooks.example.org/x")))));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              var known = ledger.projects().byId(id).orElseThrow();
              assertThat(known.alertsAt()).containsExactly(sat(700), sat(-3));
              assertThat(known.contacts().emails()).containsExactly("ada@example.org");
              assertThat(known.contacts().webhooks().getFirst().url())
                  .isEqualTo(URI.create("https://hooks.example.org/x"));
            });
    await().atMost(SOON).until(() -> funded("known").getReason().equals("Funded"));

    operator.awaitIdle("Project");
    var version = project("known").getMetadata().getResourceVersion();
    var writes = Writes.unlimited();
    restart(writes);
    await().atMost(SOON).until(() -> operator.metric("mandala_ledger_up") == 1);
    operator.awaitIdle("Project");
    assertThat(writes.seen().stream().filter(write -> write.contains("known"))).isEmpty();
    assertThat(project("known").getMetadata().getResourceVersion()).isEqualTo(version);
    assertThat(entries(id)).extracting(Entry::kind).containsExactly(EntryKind.WELCOME);

    tenant.leave();
    await()
        .atMost(SOON)
        .until(() -> ledger.projects().open().stream().noneMatch(it -> it.projectId().equals(id)));
  }

  @Test
  void anUnfundedProjectIsSuspendedAndATopUpResumesTheSameRelease() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "dry");
    tenant.run("hello", "{source: {image: a}, storage: {size: 1Gi}, frontend: {image: site}}");
    tenant.run("wide", "{source: {image: b}, scaling: {min: 2, max: 4}}");
    var release = tenant.get("hello").getStatus().release();
    assertThat(tenant.children("wide")).contains("HorizontalPodAutoscaler/wide");

    adjust("dry", -WELCOME - 200);

    agentsStopAndKeepTheirVolumes(tenant);
    theLeaseDescribesThe402Page(tenant);
    theProjectSaysHowMuchToTopUp();
    aRestartedOperatorWritesNothing(tenant);
    aPartialTopUpResumesNothing();
    aFullTopUpResumesTheRelease(tenant, release);
    tenant.leave();
  }

  private static void agentsStopAndKeepTheirVolumes(Tenant tenant) {
    var message = tenant.awaitReason("hello", AgentReason.PROJECT_SUSPENDED);
    assertThat(message).contains("answer with 402", "data and releases are kept");
    tenant.awaitReason("wide", AgentReason.PROJECT_SUSPENDED);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              assertThat(replicas(tenant, "hello")).isZero();
              assertThat(replicas(tenant, "hello-frontend")).isZero();
              assertThat(replicas(tenant, "wide")).isZero();
              assertThat(tenant.children("wide"))
                  .doesNotContain("HorizontalPodAutoscaler/wide", "PodDisruptionBudget/wide");
              assertThat(backend(tenant, "hello")).isEqualTo("hello-door");
              assertThat(backend(tenant, "hello-frontend")).isEqualTo("hello-door");
            });
    assertThat(tenant.children("hello")).contains("PersistentVolumeClaim/hello-data");
  }

  private static void theLeaseDescribesThe402Page(Tenant tenant) {
    var lease = api.client().leases().inNamespace(tenant.namespace()).withName("hello").get();
    assertThat(lease.getMetadata().getAnnotations())
        .containsEntry(ObjectAnnotations.UNPAID, "dry")
        .containsEntry(ObjectAnnotations.TOP_UP_URL, "https://pay.example.org/dry");
    assertThat(lease.getMetadata().getAnnotations().get(ObjectAnnotations.HOSTS).split(" "))
        .contains("hello.dry.example.org", "frontend.dry.example.org");
  }

  private static void theProjectSaysHowMuchToTopUp() {
    assertThat(ready("dry").getReason()).isEqualTo("BalanceExhausted");
    assertThat(ready("dry").getMessage())
        .contains("Top up 1200 satoshis", "https://pay.example.org/dry");
    awaitProjectEvents("dry", "BalanceExhausted");
  }

  private void aRestartedOperatorWritesNothing(Tenant tenant) {
    tenant.awaitSettled("hello", operator);
    tenant.awaitSettled("wide", operator);
    var writes = Writes.unlimited();
    restart(writes);
    await().atMost(SOON).until(() -> operator.metric("mandala_ledger_up") == 1);
    operator.awaitIdle("Project", "Agent");
    assertThat(writes.seen().stream().filter(write -> write.contains("dry"))).isEmpty();
    assertThat(operator.metric("mandala_projects_by_funding{state=\"suspended\"}")).isEqualTo(1);
  }

  private static void aPartialTopUpResumesNothing() {
    credit("dry", 1_199);
    await().atMost(SOON).until(() -> balance("dry") == 999);
    assertThat(ready("dry").getReason()).isEqualTo("BalanceExhausted");
  }

  private static void aFullTopUpResumesTheRelease(Tenant tenant, String release) {
    credit("dry", 1);

    tenant.serveUntilReady("hello");
    tenant.serveUntilReady("wide");
    assertThat(tenant.get("hello").getStatus().release()).isEqualTo(release);
    assertThat(tenant.get("hello").getStatus().releases()).hasSize(1);
    assertThat(tenant.children("hello")).noneMatch(child -> child.startsWith("Job/"));
    assertThat(backend(tenant, "hello")).isEqualTo("hello");
    assertThat(backend(tenant, "hello-frontend")).isEqualTo("hello-frontend");
    await()
        .atMost(SOON)
        .until(
            () ->
                api.client().leases().inNamespace(tenant.namespace()).withName("hello").get()
                    == null);
    awaitProjectEvents("dry", "Ready");
  }

  @Test
  void theDailyLimitStopsAProjectUntilTheDayEnds() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "capped");
    tenant.run("hello", "{source: {image: a}, storage: {size: 1Gi}}");
    var id = project("capped").getStatus().projectId();
    // The day is the database's, and must not end during the test.
    await()
        .atMost(Duration.ofMinutes(4))
        .until(() -> LocalTime.now(ZoneOffset.UTC).isBefore(LocalTime.of(23, 57)));
    var hold = ledger.holds().reserve(id, sat(100), "call", Instant.now().plusSeconds(600));
    ledger.holds().capture(hold.id(), sat(100), "a call", "test");

    ledger.spendingLimits().set(id, 100L);

    assertThat(tenant.awaitReason("hello", AgentReason.PROJECT_SUSPENDED))
        .contains("daily spending limit");
    assertThat(ready("capped").getReason()).isEqualTo("SpendingLimitReached");
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              assertThat(replicas(tenant, "hello")).isZero();
              assertThat(backend(tenant, "hello")).isEqualTo("hello-door");
            });
    assertThat(
            api.client()
                .leases()
                .inNamespace(tenant.namespace())
                .withName("hello")
                .get()
                .getMetadata()
                .getAnnotations())
        .containsKey(ObjectAnnotations.LIMIT_REACHED);
    assertThat(tenant.children("hello")).contains("PersistentVolumeClaim/hello-data");

    ledger
        .database()
        .inTransaction(tx -> tx.execute("update account set spent_on = spent_on - interval 1 day"));

    tenant.serveUntilReady("hello");
    assertThat(replicas(tenant, "hello")).isEqualTo(1);
    tenant.leave();
  }

  @Test
  void newReleasesWaitForTheMinimumBalance() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "short");
    tenant.run("old", "source: {image: a:1}");
    adjust("short", -WELCOME);
    await().atMost(SOON).until(() -> balance("short") == 0);

    tenant.apply("old", "source: {image: a:2}");
    tenant.apply("new", "source: {image: b}");
    tenant.apply(
        "built",
        "{runtime: node, source: {artifact: short/built/source@sha256:%s}}"
            .formatted("a".repeat(64)));

    assertThat(tenant.awaitReason("old", AgentReason.BALANCE_TOO_LOW)).contains("Top up 1 sat");
    tenant.awaitReason("new", AgentReason.BALANCE_TOO_LOW);
    tenant.awaitReason("built", AgentReason.BALANCE_TOO_LOW);
    assertThat(replicas(tenant, "old")).isEqualTo(1);
    assertThat(tenant.get("old").getStatus().releases()).hasSize(1);
    assertThat(tenant.children("new")).isEmpty();
    assertThat(tenant.children("built")).isEmpty();

    credit("short", 1);

    tenant.serveUntilReady("new");
    tenant.serveUntilReady("old");
    assertThat(tenant.get("old").getStatus().releases()).hasSize(2);
    tenant.awaitReason("built", AgentReason.BUILDING);
    tenant.leave();
  }

  @Test
  void whileTheLedgerIsDownNobodyIsSuspendedOrResumedAndNewProjectsWait() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "before");
    tenant.run("runs", "source: {image: a}");
    var poor = Tenant.withProject(api.client(), "poor");
    poor.run("sleeps", "source: {image: a}");
    adjust("poor", -WELCOME - 1);
    poor.awaitReason("sleeps", AgentReason.PROJECT_SUSPENDED);
    var before = project("before").getStatus();

    mysql.kill();
    try {
      await().atMost(SOON).until(() -> operator.metric("mandala_ledger_up") == 0);
      // An operator that starts during the outage does not wait for the ledger.
      restart(Writes.unlimited());
      var late = Tenant.withProject(api.client(), "late");
      late.apply("waits", "source: {image: a}");

      late.awaitReason("waits", AgentReason.BALANCE_UNKNOWN);
      assertThat(funded("late").getStatus()).isEqualTo("Unknown");
      assertThat(funded("late").getReason()).isEqualTo("LedgerUnavailable");
      operator.awaitIdle("Project", "Agent");
      assertThat(project("before").getStatus()).isEqualTo(before);
      assertThat(replicas(tenant, "runs")).isEqualTo(1);
      assertThat(replicas(poor, "sleeps")).isZero();
      assertThat(operator.get("/healthz").statusCode()).isEqualTo(200);
      assertThat(operator.get("/readyz").statusCode()).isEqualTo(200);
      await()
          .atMost(SOON)
          .until(
              () ->
                  api
                      .client()
                      .events()
                      .v1()
                      .events()
                      .inNamespace("mandala-system")
                      .list()
                      .getItems()
                      .stream()
                      .anyMatch(event -> event.getReason().equals("LedgerUnavailable")));
      late.leave();
      tenant.leave();
      await()
          .atMost(SOON)
          .untilAsserted(
              () -> assertThat(ready("before").getReason()).isIn("LedgerUnavailable", "Deleting"));
    } finally {
      mysql.start();
    }
    await().atMost(SOON).until(() -> operator.metric("mandala_ledger_up") == 1);
    credit("poor", 5_000);
    poor.serveUntilReady("sleeps");
    await().atMost(SOON).until(() -> project("late") == null && project("before") == null);
    poor.leave();
  }

  @Test
  void anEmptyLedgerInThePlaceOfTheRecordedOneIsNotUsedUntilTheRightOneIsBack(@TempDir Path other)
      throws IOException {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "lost");
    tenant.run("runs", "source: {image: a}");
    var records = new StoreRecords(api.client(), "mandala-system");
    await()
        .atMost(SOON)
        .until(
            () ->
                records
                    .find(StoreRecords.LEDGER)
                    .map(StoreMark::parse)
                    .filter(mark -> mark.progress() > 0)
                    .isPresent());
    operator.awaitIdle("Project");
    var before = project("lost").getStatus();
    operator.close();
    var empty = mysql.another();
    var withEmpty = new HashMap<>(settings);
    withEmpty.put(
        "MANDALA_CONFIG_LEDGER_FOLDER", TestInstallation.ledgerSecret(other, empty).toString());

    operator = TestOperator.start(api, folder, withEmpty, Writes.unlimited());

    await()
        .atMost(SOON)
        .until(
            () ->
                operator.metric("mandala_ledger_lost") + operator.metric("mandala_ledger_up") == 1);
    operator.awaitIdle("Project", "Agent");
    assertThat(project("lost").getStatus()).isEqualTo(before);
    assertThat(replicas(tenant, "runs")).isEqualTo(1);
    assertThat(operator.metric("mandala_ledger_lost")).isEqualTo(1);
    assertThat(records.find(StoreRecords.LEDGER_LOSS).orElseThrow()).startsWith("it is empty");
    try (var database = LedgerDatabase.open(empty)) {
      assertThat(database.mark()).isEqualTo(new StoreMark(StoreMark.NO_IDENTITY, 0));
    }

    restart(Writes.unlimited());

    await().atMost(SOON).until(() -> records.find(StoreRecords.LEDGER_LOSS).isEmpty());
    tenant.leave();
  }

  @Test
  void aLedgerThatHasGoneBackwardIsUsedAgainOnceItIsAccepted() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "behind");
    await().atMost(SOON).until(() -> balance("behind") == WELCOME);
    var records = new StoreRecords(api.client(), "mandala-system");
    var mark = ledger.database().mark();
    records.update(StoreRecords.LEDGER, _ -> mark.identity() + " " + (mark.progress() + 9));
    restart(Writes.unlimited());
    await().atMost(SOON).until(() -> operator.metric("mandala_ledger_lost") == 1);
    adjust("behind", -1);

    records.forget(StoreRecords.LEDGER);

    await().atMost(SOON).until(() -> balance("behind") == WELCOME - 1);
    assertThat(operator.metric("mandala_ledger_lost")).isZero();
    assertThat(records.find(StoreRecords.LEDGER)).contains(ledger.database().mark().text());
    tenant.leave();
  }

  @Test
  void aTopUpIsSeenAfterTheClockWasAheadAndIsSetBack() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "ahead");
    await().atMost(SOON).until(() -> balance("ahead") == WELCOME);
    var before = project("ahead").getStatus();
    var ahead = "update account set changed_at = changed_at + interval 1 day where project_id = ?";
    ledger.database().inTransaction(tx -> tx.execute(ahead, before.projectId()));
    await()
        .atMost(SOON)
        .until(() -> !project("ahead").getStatus().balance().equals(before.balance()));

    credit("ahead", 1000);

    await().atMost(SOON).until(() -> balance("ahead") == WELCOME + 1000);
    tenant.leave();
  }

  @Test
  void volumesAreDeletedOnlyWhereTheTermsSaySoAndVisibly() {
    operate(Writes.unlimited());
    var spec = with(ProjectSpec.standard(), new Funding(null, "3s", null, null));
    var tenant = Tenant.withProject(api.client(), "gone", spec);
    tenant.run("keeps", "{source: {image: a}, storage: {size: 1Gi, retain: keep}}");
    assertThat(tenant.claim("keeps-data")).isNotNull();

    adjust("gone", -WELCOME - 1);

    await().atMost(SOON).until(() -> tenant.deleted("keeps-data"));
    // The test cluster has no controller that removes the claim's protection finalizer.
    api.client()
        .resource(tenant.claim("keeps-data"))
        .unlock()
        .edit(
            claim -> {
              claim.getMetadata().setFinalizers(List.of());
              return claim;
            });
    await().atMost(SOON).until(() -> tenant.claim("keeps-data") == null);
    awaitProjectEvents("gone", "BalanceExhausted", "Reclaimed", "VolumesReclaimed");
    assertThat(funded("gone").getReason()).isEqualTo("Reclaimed");
    assertThat(tenant.awaitReason("keeps", AgentReason.PROJECT_SUSPENDED))
        .contains("its volumes were deleted");

    credit("gone", 50_000);
    tenant.serveUntilReady("keeps");
    assertThat(tenant.claim("keeps-data").isMarkedForDeletion()).isFalse();
    tenant.leave();
  }

  @Test
  void thePriceListIsShownToEverybodyAndMakesTheEstimates() {
    operate(Writes.unlimited());
    ledger
        .prices()
        .publish(
            Map.of(MeterItem.of(Meter.CPU), new Millisatoshis(7_000_000)), Instant.EPOCH, "a test");

    awaitThePublishedPrice();
    var tenant = Tenant.withProject(api.client(), "priced");
    tenant.run("half", "{source: {image: a}, resources: {cpu: 500m}}");
    assertThat(tenant.get("half").getStatus().estimate().satoshisPerHourMin()).isEqualTo(3500);
    aRestartedOperatorKnowsThePricesBeforeTheLedgerAnswers(tenant);
    tenant.leave();
  }

  private void aRestartedOperatorKnowsThePricesBeforeTheLedgerAnswers(Tenant tenant) {
    mysql.kill();
    try {
      restart(Writes.unlimited());
      tenant.run("quarter", "{source: {image: a}, resources: {cpu: 250m}}");
      assertThat(tenant.get("quarter").getStatus().estimate())
          .extracting(estimate -> estimate.satoshisPerHourMin())
          .isEqualTo(1750L);

      var published =
          api.client().configMaps().inNamespace("mandala-system").withName("mandala-prices");
      published.edit(map -> map.edit().addToData(PriceListJson.KEY, "{").build());
      restart(Writes.unlimited());
      tenant.run("unpriced", "source: {image: a}");
      assertThat(tenant.get("unpriced").getStatus().estimate()).as("with an invalid list").isNull();
    } finally {
      mysql.start();
    }
    awaitThePublishedPrice();
  }

  private static void awaitThePublishedPrice() {
    await()
        .atMost(SOON)
        .ignoreException(IllegalArgumentException.class)
        .untilAsserted(
            () -> {
              var map =
                  api.client()
                      .configMaps()
                      .inNamespace("mandala-system")
                      .withName("mandala-prices")
                      .get();
              assertThat(map).isNotNull();
              assertThat(
                      PriceListJson.read(map.getData().get(PriceListJson.KEY))
                          .priceOf(MeterItem.of(Meter.CPU)))
                  .contains(new Millisatoshis(7_000_000));
            });
  }

  @Test
  void whereverTheOperatorDiesTheSameIsReachedAndNoMoneyMovesTwice() {
    for (int most = 0; most <= 12; most += 2) {
      var name = "dies-" + most;
      operate(Writes.unlimited());
      var tenant = Tenant.withProject(api.client(), name);
      tenant.run("a", "{source: {image: a}, scaling: {min: 1, max: 2}}");
      var release = tenant.get("a").getStatus().release();
      operator.close();
      adjust(name, -WELCOME - 1);
      dieAfter(most, () -> isSuspended(tenant));
      operate(Writes.unlimited());
      await().atMost(SOON).until(() -> isSuspended(tenant));
      operator.close();

      credit(name, 5_000);
      dieAfter(most, () -> backend(tenant, "a").equals("a") && replicas(tenant, "a") > 0);
      operate(Writes.unlimited());
      tenant.serveUntilReady("a");
      assertThat(tenant.get("a").getStatus().release()).isEqualTo(release);
      assertThat(tenant.get("a").getStatus().releases()).hasSize(1);
      assertThat(entries(project(name).getStatus().projectId()))
          .extracting(Entry::kind)
          .containsExactly(EntryKind.TOP_UP, EntryKind.ADJUSTMENT, EntryKind.WELCOME);
      tenant.leave();
      operator.close();
    }
    operate(Writes.unlimited());
  }

  @Test
  void theIdOfAClosedAccountIsRefusedUntilTheProviderReopensItForThatProject() {
    var id = "c1".repeat(16);
    openAccount(id, Network.MAIN);
    ledger.journal().welcome(id, sat(WELCOME));
    ledger.projects().close(id, Instant.EPOCH);
    operate(Writes.unlimited());

    var uid = createWithReopenAnnotation(id, "the UID of an earlier Project");

    awaitReadyReason(id, "AccountClosed");
    assertThat(ready(id).getMessage()).contains("mandala.network/reopen-account=" + uid);
    assertThat(ProjectGate.of(WorkloadKind.AGENT, "", project(id)))
        .isInstanceOfSatisfying(
            ProjectGate.Open.class, gate -> assertThat(gate.funds().isBlocked()).isTrue());
    assertThat(ledger.projects().open()).noneMatch(open -> open.projectId().equals(id));

    api.client()
        .resources(Project.class)
        .withName(id)
        .unlock()
        .edit(
            project -> {
              project.getMetadata().setAnnotations(Map.of("mandala.network/reopen-account", uid));
              return project;
            });
    restart(Writes.unlimited());

    awaitReadyReason(id, "Ready");
    assertThat(balance(id)).isEqualTo(WELCOME);
    assertThat(ledger.projects().open()).anyMatch(open -> open.projectId().equals(id));
  }

  @Test
  void aNameInTheFormOfAnAddressBelongsToWhoeverHadItFirst() {
    var addresses = new JdbiProjectAddresses(ledger.database());
    addresses.claim("c3".repeat(16), () -> "blog-k7x2p4");
    operate(Writes.unlimited());

    createWithReopenAnnotation("shop-k7x2p4", "");
    createWithReopenAnnotation("blog-k7x2p4", "");

    awaitReadyReason("shop-k7x2p4", "Ready");
    awaitReadyReason("blog-k7x2p4", "InvalidSpec");
    assertThat(ProjectGate.of(WorkloadKind.AGENT, "", project("blog-k7x2p4")))
        .isInstanceOf(ProjectGate.Closed.class);
    assertThat(addresses.reserve("shop-k7x2p4")).as("after a restore").isTrue();
    assertThat(
            addresses.claim(
                "c4".repeat(16), List.of("shop-k7x2p4", "shop-m3n4p5").iterator()::next))
        .isEqualTo("shop-m3n4p5");
  }

  @Test
  void aProjectOnAnotherNetworkNeitherTakesNorClosesTheAccountOfItsId() {
    var id = "c2".repeat(16);
    var account = openAccount(id, Network.TEST);
    operate(Writes.unlimited());

    createWithReopenAnnotation(id, "");

    awaitReadyReason(id, "AccountOnOtherNetwork");
    api.client().resources(Project.class).withName(id).delete();
    await().atMost(SOON).until(() -> project(id) == null);
    assertThat(ledger.projects().open()).contains(account);
  }

  private static LedgerProject openAccount(String id, Network chain) {
    var account =
        new LedgerProject(
            id, id, id, id, chain, List.of(), network.mandala.ledger.project.Contacts.NONE);
    ledger.projects().register(account);
    return account;
  }

  /** Returns the UID of the Project, which is on mainnet. */
  private static String createWithReopenAnnotation(String name, String value) {
    var project = new Project();
    project.getMetadata().setName(name);
    project.getMetadata().setAnnotations(Map.of("mandala.network/reopen-account", value));
    project.setSpec(ProjectSpec.standard());
    return api.client().resource(project).create().getMetadata().getUid();
  }

  private static void awaitReadyReason(String name, String reason) {
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(ready(name).getReason()).isEqualTo(reason));
  }

  private static boolean isSuspended(Tenant tenant) {
    return replicas(tenant, "a") == 0
        && backend(tenant, "a").equals("a-door")
        && !tenant.children("a").contains("HorizontalPodAutoscaler/a");
  }

  private interface Holds {
    boolean now();
  }

  private void dieAfter(int writes, Holds done) {
    var dying = Writes.dyingAfter(writes);
    operate(dying);
    await().atMost(SOON).until(() -> dying.isDead() || done.now());
    operator.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"running", "pinned", "suspended", "blocked"})
  void anAgentWhoseKeyIsRevokedGetsANewOneInItsPods(String state) {
    operate(Writes.unlimited());
    var name = "key-" + state;
    var tenant = Tenant.withProject(api.client(), name);
    // A stopped agent's template would change from a tag to its digest.
    var spec =
        "{source: {image: 'a@sha256:" + "5".repeat(64) + "'}, models: {dailyBudgetSatoshis: 50}%s}";
    tenant.run("bot", spec.formatted(""));
    tenant.run("other", spec.formatted(""));
    switch (state) {
      case "pinned" ->
          tenant.run(
              "bot",
              spec.formatted(", release: '" + tenant.get("bot").getStatus().release() + "'"));
      case "suspended" -> {
        tenant.apply("bot", spec.formatted(", suspend: true"));
        tenant.awaitReason("bot", AgentReason.SUSPENDED);
      }
      case "blocked" -> {
        ProjectBlock.set(api.client(), FieldManager.CLI, name, "spam");
        tenant.awaitReason("bot", AgentReason.PROJECT_BLOCKED);
      }
      default -> {}
    }
    var revoked = modelKey(tenant, "bot");
    var pods = podTemplate(tenant, "bot");
    var podsOfOther = podTemplate(tenant, "other");
    var releases = tenant.get("bot").getStatus().releases();

    ledger.apiKeys().revoke(revoked.id());

    await().atMost(SOON).until(() -> !podTemplate(tenant, "bot").equals(pods));
    operator.awaitIdle("Agent");
    assertThat(modelKey(tenant, "bot").revokedAt()).isNull();
    assertThat(modelKey(tenant, "bot").limits()).isEqualTo(revoked.limits());
    assertThat(ledger.apiKeys().of(revoked.projectId(), YearMonth.of(2026, 1))).hasSize(3);
    assertThat(podTemplate(tenant, "other")).isEqualTo(podsOfOther);
    assertThat(tenant.get("bot").getStatus().releases()).isEqualTo(releases);
    tenant.leave();
  }

  @Test
  void theLedgerFollowsTheBudgetAndTheEndOfAModelKey() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "budget");
    var spec = "{source: {image: a}, models: {dailyBudgetSatoshis: %d}}";
    tenant.run("bot", spec.formatted(50));
    tenant.run("other", spec.formatted(50));
    var key = modelKey(tenant, "bot");
    var pods = podTemplate(tenant, "bot");

    tenant.run("bot", spec.formatted(5));

    awaitBudget(tenant, "bot", 5);
    assertThat(modelKey(tenant, "bot").id()).isEqualTo(key.id());
    assertThat(modelKey(tenant, "other").limits().dailyBudget()).isEqualTo(sat(50));
    assertThat(podTemplate(tenant, "bot")).isEqualTo(pods);

    // A restore of an older ledger does the same.
    ledger.apiKeys().limitAgent(key.projectId(), "bot", key.limits());

    awaitBudget(tenant, "bot", 5);

    // Without this label, the operator's cache lacks the Secret.
    api.client()
        .secrets()
        .inNamespace(tenant.namespace())
        .withName("other-models")
        .edit(
            secret ->
                secret
                    .edit()
                    .editMetadata()
                    .removeFromLabels(Labels.MANAGED_BY)
                    .endMetadata()
                    .build());
    tenant.run("other", spec.formatted(7));

    awaitBudget(tenant, "other", 7);

    tenant.run("bot", "{source: {image: a}}");

    awaitAgentsWithKeys(key.projectId(), "other");

    tenant.delete("other");

    awaitAgentsWithKeys(key.projectId());
    tenant.leave();
  }

  private void awaitBudget(Tenant tenant, String agent, long satoshis) {
    await()
        .atMost(SOON)
        .until(() -> modelKey(tenant, agent).limits().dailyBudget().equals(sat(satoshis)));
  }

  private static void awaitAgentsWithKeys(String project, String... agents) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(
                        ledger
                            .apiKeys()
                            .agentsWithKeys(Set.of(project))
                            .getOrDefault(project, Map.of())
                            .keySet())
                    .containsExactly(agents));
  }

  @Test
  void anAgentCanBeClosedWhileItsProjectIsBlocked() {
    operate(Writes.unlimited());
    var tenant = Tenant.withProject(api.client(), "closing");
    tenant.run("shop", "{source: {image: a}}");
    ProjectBlock.set(api.client(), FieldManager.CLI, "closing", "spam");
    tenant.awaitReason("shop", AgentReason.PROJECT_BLOCKED);
    var agents =
        new ProjectApi(
                new TenantService(
                    api.client(), FieldManager.BRIDGE, "ada", null, Clock.systemUTC()),
                "closing")
            .agents();

    agents.access("shop", AccessChoice.of(Access.MEMBERS));
    agents.access("shop", AccessChoice.of(Access.PRIVATE));

    await().atMost(SOON).until(() -> backend(tenant, "shop").isEmpty());
    assertThat(tenant.get("shop").getSpec().access()).isEqualTo(Access.PRIVATE);
    tenant.leave();
  }

  /** The one in the agent's Secret. */
  private static ApiKey modelKey(Tenant tenant, String agent) {
    var secret =
        api.client()
            .secrets()
            .inNamespace(tenant.namespace())
            .withName(agent + "-models")
            .require();
    var text =
        new String(
            Base64.getDecoder().decode(secret.getData().get("OPENAI_API_KEY")),
            StandardCharsets.US_ASCII);
    return ledger.apiKeys().find(ApiKeySecret.parse(text).orElseThrow()).orElseThrow();
  }

  private static PodTemplateSpec podTemplate(Tenant tenant, String agent) {
    return api.client()
        .apps()
        .deployments()
        .inNamespace(tenant.namespace())
        .withName(agent)
        .require()
        .getSpec()
        .getTemplate();
  }

  private void operate(Writes writes) {
    operator = TestOperator.start(api, folder, new HashMap<>(settings), writes);
  }

  private void restart(Writes writes) {
    operator.close();
    operate(writes);
  }

  private static void credit(String project, long satoshis) {
    ledger
        .journal()
        .credit(
            project(project).getStatus().projectId(),
            sat(satoshis),
            UUID.randomUUID().toString(),
            "a test",
            "ada");
  }

  private static void adjust(String project, long satoshis) {
    ledger
        .journal()
        .adjust(
            project(project).getStatus().projectId(),
            sat(satoshis),
            UUID.randomUUID().toString(),
            "a test",
            "ada");
  }

  private static List<Entry> entries(String id) {
    return ledger.journal().entries(id, EntryQuery.latest(10));
  }

  private static Satoshis sat(long value) {
    return Satoshis.of(value);
  }

  private static Project project(String name) {
    return api.client().resources(Project.class).withName(name).get();
  }

  private static long balance(String name) {
    var balance = project(name).getStatus().balance();
    return balance == null ? Long.MIN_VALUE : balance.satoshis();
  }

  private static Condition funded(String name) {
    return condition(name, "Funded");
  }

  private static Condition ready(String name) {
    return condition(name, "Ready");
  }

  private static Condition condition(String name, String type) {
    return StatusConditions.find(project(name).getStatus().conditions(), type).orElseThrow();
  }

  private static void awaitProjectEvents(String name, String... reasons) {
    RecordedEvents.await(api.client(), "default", name, reasons);
  }

  private static void edit(String name, UnaryOperator<ProjectSpec> change) {
    api.client()
        .resources(Project.class)
        .withName(name)
        .unlock()
        .edit(
            project -> {
              project.setSpec(change.apply(project.getSpec()));
              return project;
            });
  }

  private static ProjectSpec with(ProjectSpec spec, Funding funding) {
    return new ProjectSpec(
        spec.displayName(),
        spec.network(),
        spec.admins(),
        spec.quota(),
        funding,
        spec.isolation(),
        spec.trustedSigners());
  }

  private static String backend(Tenant tenant, String agent) {
    var ingress = tenant.ingress(agent);
    return ingress == null
        ? ""
        : ingress
            .getSpec()
            .getRules()
            .getFirst()
            .getHttp()
            .getPaths()
            .getFirst()
            .getBackend()
            .getService()
            .getName();
  }

  private static int replicas(Tenant tenant, String deployment) {
    return tenant.deployment(deployment).getSpec().getReplicas();
  }
}
