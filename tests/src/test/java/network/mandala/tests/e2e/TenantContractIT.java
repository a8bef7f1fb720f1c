package network.mandala.tests.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import network.mandala.accounting.price.PriceListJson;
import network.mandala.cli.agent.AgentPush;
import network.mandala.cli.agent.AgentWaiter;
import network.mandala.cli.agent.ArtifactUpload;
import network.mandala.cli.connection.Target;
import network.mandala.cli.exec.HeldPod;
import network.mandala.cli.runner.RunnerWaiter;
import network.mandala.crds.agent.DatabaseRequestState;
import network.mandala.crds.agent.DatabaseState;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.crds.job.JobPhase;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Contacts;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Role;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.crds.runner.Backend;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.kubernetes.FieldManager;
import network.mandala.tenant.api.Catalog;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.request.EgressChoice;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.api.request.LogFilter;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.api.request.RequestedJob;
import network.mandala.tenant.api.request.RequestedRunner;
import network.mandala.tenant.api.request.RequestedSpore;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.view.DependentCredentials;
import network.mandala.tenant.api.view.Domain;
import network.mandala.tenant.api.view.EntryView;
import network.mandala.tenant.api.view.KeyView;
import network.mandala.tenant.api.view.LogPage;
import network.mandala.tenant.api.view.PendingVariable;
import network.mandala.tenant.api.view.PodView;
import network.mandala.tenant.api.view.RemovedVolume;
import network.mandala.tenant.api.view.SettingView;
import network.mandala.tenant.api.view.TokenView;
import network.mandala.tenant.api.view.Variable;
import network.mandala.tenant.client.BridgeClient;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.tenant.client.TokenConnection;
import network.mandala.tenant.service.exec.CommandPipe;
import network.mandala.tenant.service.portable.Renaming;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputFormat;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every operation of the catalog gives a key holder and a tenant with the role the same. */
@Order(TestCluster.LONG_RUNNING)
class TenantContractIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Set<DatabaseRequestState> ENDED =
      Set.of(DatabaseRequestState.DONE, DatabaseRequestState.FAILED);
  private static final Console CONSOLE =
      new Console(
          new PrintWriter(System.out, false, UTF_8),
          new PrintWriter(System.out, false, UTF_8),
          OutputFormat.TEXT,
          Clock.systemUTC());

  @TempDir private Path folder;

  @Test
  void everyOperationIsTheSameBothWaysAndRefusedToOthers() throws Exception {
    Sources.till(
        folder.resolve("till"),
        "'storage': {'enabled': true, 'size': '1Gi'}, 'databases': {'redis': true}");
    Sources.till(folder.resolve("side"), "");
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var key = threads.submit(() -> answers(Tenant.Way.KEY));
      var role = threads.submit(() -> answers(Tenant.Way.ROLE));

      assertAll(key::get, role::get);
      role.get().remove("billing.transfer");
      assertThat(key.get())
          .containsOnlyKeys(Catalog.endpoints().stream().map(Endpoint::name).toList())
          .containsAllEntriesOf(role.get());
    }
  }

  @Test
  void theBridgeCannotSetAQuota() throws IOException {
    var config =
        new ConfigBuilder(TestCluster.client().getConfiguration())
            .withImpersonateUsername("system:serviceaccount:mandala-system:mandala-bridge")
            .build();
    try (var tenant = Tenant.create(Tenant.Way.KEY);
        var bridge = new KubernetesClientBuilder().withConfig(config).build()) {
      assertThatThrownBy(
              () ->
                  FieldManager.BRIDGE.merge(
                      bridge.resources(Project.class).withName(tenant.project()),
                      Map.of("spec", Map.of("quota", Map.of("cpu", "64")))))
          .hasMessageContaining("ValidatingAdmissionPolicy 'mandala-bridge-projects'");
      assertThatThrownBy(
              () ->
                  FieldManager.BRIDGE.dryRun(
                      bridge, Project.class, null, "large", Map.of("quota", Map.of("cpu", "64"))))
          .hasMessageContaining("ValidatingAdmissionPolicy 'mandala-bridge-projects'");
    }
  }

  private Map<String, String> answers(Tenant.Way way) throws IOException {
    try (var tenant = Tenant.create(way);
        var other = Tenant.create(way);
        var own = tenant.open();
        var viewer = tenant.viewer().open();
        var stranger = other.open();
        var unused =
            new BridgeClient(BridgeUrl.parse(Tenant.BRIDGE), new TokenConnection(null, null))) {
      if (way == Tenant.Way.ROLE) {
        mandala("project", "admin", "add", tenant.project(), key("11"), "--role=owner").ok();
        mandala("project", "admin", "add", tenant.project(), key("22"), "--role=viewer").ok();
      }
      var recorder =
          new ContractRecorder(
              way, own.api(), viewer.api(), stranger.api(), new ConcurrentHashMap<>());
      var target = new Target.Remote(unused, recorder.api());
      var project = target.project(tenant.project());
      settings(project);
      credentials(project);
      spores(project);
      jobs(project);
      for (var name : List.of("till", "side")) {
        new AgentPush(target, CONSOLE)
            .push(project.name(), name, folder.resolve(name), PushFlags.NONE, TIMEOUT);
      }
      var webhook = project.pushes().webhook("till");
      assertThat(project.pushes().webhook("till")).isEqualTo(webhook);
      assertThat(project.pushes().rotateWebhook("till"))
          .isNotEqualTo(webhook)
          .isEqualTo(project.pushes().webhook("till"));
      archives(project);
      agent(project);
      ConsoleOperations.call(project, new AgentWaiter(project, CONSOLE), TIMEOUT);
      access(project);
      database(project);
      removal(project);
      billing(project);
      if (way == Tenant.Way.KEY) {
        membership(project);
      }
      return recorder.answers();
    }
  }

  private static void settings(ProjectApi project) {
    var settings = project.projects();
    settings.putMember(new Admin(key("33"), Role.VIEWER));
    TestCluster.await().until(() -> settings.members().size() == 3);
    assertThat(settings.credentialsOf(key("33"), null, null)).isEqualTo(DependentCredentials.NONE);
    settings.removeMember(key("33"), null);
    TestCluster.await().until(() -> settings.members().size() == 2);
    var contacts = new Contacts(List.of("billing@example.test"), null);
    settings.setContacts(contacts);
    assertThat(settings.contacts()).isEqualTo(contacts);
    settings.prune();
    for (var letter : List.of("Q", "g")) {
      settings.trust(
          new TrustedSigner(
              "release",
              Base64.getEncoder()
                  .encodeToString(
                      HexFormat.of()
                          .parseHex(
                              Ed25519PrivateKey.parse(
                                      HexFormat.of().formatHex(letter.getBytes(UTF_8)).repeat(32))
                                  .publicKey()
                                  .hex())),
              List.of(letter),
              null,
              null,
              null));
    }
    TestCluster.await()
        .untilAsserted(
            () ->
                assertThat(settings.get().getSpec().trustedSigners())
                    .flatMap(TrustedSigner::apps)
                    .containsExactly("g"));
  }

  private static void credentials(ProjectApi project) {
    var credentials = project.credentials();
    credentials.revokeKey(credentials.createKey("app", 500, 10, null, null, null).id());
    assertThat(credentials.keys()).extracting(KeyView::state).containsExactly("revoked");
    credentials.revokeToken(credentials.createToken("ci", TenantRole.DEPLOYER, 60).id());
    assertThat(credentials.tokens()).extracting(TokenView::state).containsExactly("revoked");
  }

  /** Only a key is a member. This comes last, because the recorder lets the viewer leave. */
  private static void membership(ProjectApi project) {
    var credentials = project.credentials();
    var key = credentials.createKey("app", 500, 10, null, null, null);
    var token = credentials.createToken("ci", TenantRole.DEPLOYER, 60);
    assertThat(credentials.adoptKey(key.id()).parent()).isEqualTo(token.createdBy());
    assertThat(credentials.adoptToken(token.id()).parent()).isEqualTo(token.createdBy());
    assertThat(credentials.grants()).isEmpty();
    assertThatThrownBy(() -> credentials.revokeGrant(token.id()))
        .hasFieldOrPropertyWithValue("code", ErrorCode.NOT_FOUND);
    var members = project.members();
    members.label(token.createdBy(), "Ada");
    assertThat(members.labels()).containsOnly(Map.entry(token.createdBy(), "Ada"));
    var link = members.invite(null, null, null);
    assertThat(members.links()).hasSize(1);
    members.revoke(link.id());
    assertThat(project.addresses().use(true)).isEqualTo(project.addresses().get());
    project.projects().accept();
    assertThatThrownBy(project.projects()::leave)
        .hasFieldOrPropertyWithValue("code", ErrorCode.INVALID);
  }

  /** MovingIT copies data. */
  private static void archives(ProjectApi project) {
    var archives = project.archives();
    var application = archives.export("side");
    var side = application.agents().getFirst();
    var source = archives.read("side", side.source().sha256(), 0);
    var blob = new Blob(Blob.Kind.SOURCE, "copy", side.source().sha256(), source.length);
    new ArtifactUpload(project, CONSOLE)
        .store(blob, () -> new ByteArrayInputStream(source), Map.of());
    var copy = new Renaming(application, "copy", Set.of()).apply(side);
    assertThat(archives.check("copy", application.id(), copy)).isEqualTo(ImportState.ABSENT);
    archives.checkRoom(List.of(copy));
    archives.create("copy", application.id(), copy);
    try (var pod = HeldPod.ofVolume(project, "copy")) {
      var _ = pod.await(CONSOLE, TIMEOUT);
    }
    assertThat(archives.start("copy", application.id(), true).agent().getSpec().suspend()).isTrue();
    // The schedule of a suspended agent rests, so nobody calls this bucket.
    var bucket =
        Map.of(
            "S3_URL",
            "https://s3.example.test/b",
            "S3_ACCESS_KEY_ID",
            "id",
            "S3_SECRET_ACCESS_KEY",
            "key");
    project.exportSchedules().schedule("copy", bucket, "correct horse battery", 1, 1);
    project.exportSchedules().unschedule("copy");
    var newer = "b".repeat(32);
    assertThat(project.replacements().check("copy", newer, copy)).isEqualTo(ImportState.ABSENT);
    project.replacements().replace("copy", newer, copy);
    var id = "a".repeat(32);
    var move = new MoveRecord(MoveRecord.Phase.COPYING, id, id, "other", "https://example.org");
    project.moves().advance("copy", null, move);
    assertThat(project.moves().writers("copy")).containsExactly("agent copy");
    archives.discard("copy", newer);
    TestCluster.await().until(() -> project.agents().list().size() == 2);
  }

  private static void access(ProjectApi project) {
    var waiter = new AgentWaiter(project, CONSOLE);
    var priced = project.agents().access("side", new AccessChoice(null, null, 10L, null));
    assertThat(waiter.await(priced, TIMEOUT).getSpec().price().satoshis()).isEqualTo(10);
    assertThat(project.calls().earnings("side", 1).calls()).isZero();
    assertThat(project.calls().list(null, null, null).calls()).isEmpty();
    waiter.await(project.agents().access("side", new AccessChoice(null, null, 0L, null)), TIMEOUT);
  }

  private static void spores(ProjectApi project) {
    var spores = project.spores();
    var name = "s" + project.name();
    spores.run(name, new RequestedSpore("a".repeat(64), 1, null, 0, 100, 64, "2s", false));
    assertThat(spores.promote(name, "b".repeat(64), false).getSpec().bundle().digest())
        .startsWith("b");
    spores.stop(name);
    assertThat(spores.get(name).getSpec().suspend()).isTrue();
    // No bundle has served. SporeRolloutIT rolls back one that has.
    assertThatThrownBy(() -> spores.rollback(name, null))
        .hasFieldOrPropertyWithValue("code", ErrorCode.CONFLICT);
    spores.delete(name);
    TestCluster.await().until(() -> spores.list().isEmpty());
  }

  private static void jobs(ProjectApi project) {
    var model = new byte[3 << 20];
    var blob =
        new Blob(
            Blob.Kind.MODEL, "zeros", HexFormat.of().formatHex(Sha256.of(model)), model.length);
    assertThat(
            new ArtifactUpload(project, CONSOLE)
                .store(blob, () -> new ByteArrayInputStream(model), Map.of()))
        .contains("/models/zeros@");
    var jobs = project.jobs();
    var request = new RequestedJob("echo", null, "hello", true, 8, null, null, null);
    var runners = project.runners();
    var runner =
        runners.apply(
            "echo",
            new RequestedRunner(
                Backend.MOCK,
                "echo",
                null,
                null,
                "100m",
                "256Mi",
                null,
                null,
                null,
                null,
                null,
                null));
    // A suspended runner makes the first job wait.
    FieldManager.CLI.merge(
        TestCluster.client().resource(runner), Map.of("spec", Map.of("suspend", true)));
    jobs.submit("dropped", request);
    jobs.cancel("dropped");
    new RunnerWaiter(runners, CONSOLE)
        .awaitReady(
            FieldManager.CLI.merge(
                TestCluster.client().resource(runner), Map.of("spec", Map.of("suspend", false))),
            TIMEOUT);
    jobs.submit("kept", request);
    TestCluster.await(() -> jobs.get("kept"))
        .ignoreException(NullPointerException.class)
        .until(() -> jobs.get("kept").getStatus().phase() == JobPhase.COMPLETED);
    assertThat(jobs.output("kept").text()).isNotBlank();
    assertThat(jobs.receipt("kept", null)).contains("signature");
    assertThat(jobs.list())
        .extracting(job -> job.getStatus().phase())
        .containsExactly(JobPhase.CANCELLED, JobPhase.COMPLETED);
    assertThat(runners.list()).hasSize(1);
    runners.delete("echo");
  }

  private static void agent(ProjectApi project) {
    var agents = project.agents();
    var waiter = new AgentWaiter(project, CONSOLE);
    assertThat(project.logs().read("side", null).lines())
        .extracting(LogPage.Line::line)
        .contains("opened side")
        .doesNotContain("opened till");
    assertThat(
            project.logs().read("side", new LogFilter(false, null, null, "OPENED", null)).lines())
        .hasSize(1);
    assertThat(project.logs().build("side")).isNotBlank();
    assertThat(agents.pods("side")).filteredOn(PodView::ready).hasSize(1);
    assertThat(agents.inspect("side").findings()).isEmpty();
    assertThat(agents.problems("side")).isEmpty();
    assertThat(
            project
                .pushes()
                .validate("new", Json.PLAIN.valueToTree(Map.of("source", Map.of("image", "a")))))
        .isEmpty();
    var url =
        waiter
            .await(
                project
                    .variables()
                    .set(
                        "side",
                        Map.of("TILL_A", "1", "TILL_B", "2"),
                        Map.of("TILL_C", "3"),
                        Set.of(),
                        null,
                        null),
                TIMEOUT)
            .getStatus()
            .url();
    waiter.await(project.variables().unset("side", Set.of("TILL_B")), TIMEOUT);
    Web.awaitWords(url, "[TILL_A=1,TILL_C=3]");
    assertThat(project.variables().list("side"))
        .extracting(Variable::value)
        .containsExactly(null, null);
    assertThat(project.variables().values("side"))
        .extracting(Variable::value)
        .containsExactly("1", null);
    var beforeUnset = agents.get("side").getStatus().releases().get(1).id();
    var resized = waiter.await(agents.resize("side", "160Mi"), TIMEOUT);
    assertThat(resized.getSpec().resources().memoryLimit()).isEqualTo("160Mi");
    waiter.await(
        project.settings().set("side", Map.of("scaling.targetCPU", "60"), Set.of(), Map.of(), null),
        TIMEOUT);
    var opened = project.settings().egress("side", new EgressChoice(null, null, null, null, true));
    assertThat(opened.agent().getSpec().egress()).isNull();
    var doubled =
        project
            .settings()
            .estimate("side", Map.of("resources.cpuLimit", "2"), Set.of(), null, null);
    assertThat(doubled.after().satoshisPerHourBusy())
        .isGreaterThan(doubled.before().satoshisPerHourBusy());
    assertThat(project.settings().list("side"))
        .filteredOn(SettingView::set)
        .extracting(SettingView::value)
        .containsExactly("60");
    var told = agents.estimateRollback("side", beforeUnset);
    var rolledBack = waiter.await(agents.rollback("side", beforeUnset, null), TIMEOUT);
    assertThat(told.after())
        .isEqualTo(rolledBack.getStatus().estimate())
        .isNotEqualTo(told.before());
    Web.awaitWords(url, "TILL_B=2");
    assertThat(project.variables().pending("side"))
        .containsExactly(new PendingVariable("TILL_B", "2", false));
    assertThat(project.variables().provided("side"))
        .extracting(Variable::name)
        .contains("PORT", "MANDALA_URL")
        .doesNotContain("TILL_A", "TILL_C");
    waiter.await(agents.restart("side"), TIMEOUT);
    assertThat(waiter.await(agents.suspend("side"), TIMEOUT).getStatus().replicas()).isZero();
    agents.resume("side");
    assertThat(
            waiter.await(agents.scale("side", 2, null, null), TIMEOUT).getStatus().readyReplicas())
        .isEqualTo(2);
    var host = project.name() + ".example.test";
    project.domains().add(host, "till", false);
    assertThat(project.domains().list()).extracting(Domain::agent).containsExactly("till");
    assertThat(project.domains().list().getFirst().record().name()).endsWith("." + host);
    TestCluster.await()
        .ignoreException(NullPointerException.class)
        .until(() -> project.domains().list().getFirst().sharing().account() != null);
    project.domains().share(host, "acme:" + "a".repeat(43));
    project.domains().unshare(host);
    project.domains().remove(host);
    assertThat(project.domains().list()).isEmpty();
    TestCluster.await()
        .pollInterval(Duration.ofSeconds(5))
        .untilAsserted(() -> assertThat(agents.metrics("till")).hasNoNullFieldsOrProperties());
  }

  private static void database(ProjectApi project) throws IOException {
    var databases = project.databases();
    var soon = TestCluster.await().ignoreException(NullPointerException.class);
    Supplier<DatabaseStatus> redis = () -> databases.list("till").getFirst();
    databases.backup("till", Engine.REDIS);
    soon.until(() -> redis.get().backup().state(), ENDED::contains);
    assertThat(redis.get().backup()).matches(backup -> backup.state() == DatabaseRequestState.DONE);
    databases.restore("till", Engine.REDIS, redis.get().backup().message());
    soon.until(() -> redis.get().restore().state(), ENDED::contains);
    assertThat(redis.get().restore())
        .matches(restore -> restore.state() == DatabaseRequestState.DONE);
    databases.deleteBackup("till", Engine.REDIS, redis.get().backup().message());
    soon.until(() -> redis.get().deletion().state(), ENDED::contains);
    assertThat(redis.get().backups())
        .noneMatch(copy -> copy.name().equals(redis.get().backup().message()));
    try (var pod = new HeldPod(project, "till", Engine.REDIS)) {
      var out = new ByteArrayOutputStream();
      var shell = pod.await(CONSOLE, TIMEOUT);
      shell.pipe(List.of("printenv", "DATABASE_HOST"), CommandPipe.Input.NONE, out);
      assertThat(out).hasToString("till-redis\n");
      var slow = new SlowReader();
      shell.download(List.of("head", "-c", "24000000", "/dev/zero"), slow);
      assertThat(slow.size()).isEqualTo(24_000_000);
    }
    project.oneOffs().holdDump("till", "0123abcd", Engine.REDIS);
    project.oneOffs().release("till", "0123abcd");
    var id = databases.rotate("till", Engine.REDIS);
    soon.until(
        redis::get,
        status -> id.equals(status.rotation()) && status.state() == DatabaseState.READY);
  }

  private static void removal(ProjectApi project) {
    var volumes = project.volumes();
    project.agents().delete("till");
    TestCluster.await()
        .until(() -> project.agents().list().size() == 1 && volumes.list().size() == 3);
    volumes.restore("till", Set.of("till-data"));
    volumes.purge("till", Set.of());
    TestCluster.await()
        .untilAsserted(
            () ->
                assertThat(volumes.list())
                    .extracting(RemovedVolume::name)
                    .containsExactly("till-data"));
  }

  private static void billing(ProjectApi project) {
    var billing = project.billing();

    mandala("ledger", "credit", project.name(), "77", "--reason", "contract").ok();
    assertThat(billing.balance().balanceSatoshis()).isPositive();
    assertThat(billing.entries(null, null, Set.of("top-up"), null, null))
        .extracting(EntryView::satoshis)
        .containsExactly(77L);
    var voucher =
        mandala("voucher", "create", "55", "--output", "json")
            .ok()
            .replaceAll("(?s).*\"code\" ?: ?\"([^\"]+).*", "$1");
    assertThat(project.vouchers().redeem(voucher).satoshis()).isEqualTo(55);
    assertThat(project.vouchers().redeem(voucher).alreadyRedeemed()).isTrue();
    assertThat(project.deposits().deposit().playMoney()).isTrue();
    var paid = project.deposits().payPlayMoney(33);
    TestCluster.await().until(() -> !project.deposits().notice(paid).credited().isEmpty());
    assertThat(project.statements().statement(null).addedSatoshis()).isGreaterThanOrEqualTo(77);
    assertThat(project.statements().statementFile(null, null).content())
        .contains("<dt>Provider</dt>", "Closing balance");
    assertThat(project.statements().history(1).points()).hasSize(24);
    assertThat(project.statements().costs(null, null, 2, null).balance().addedSatoshis())
        .isGreaterThanOrEqualTo(77);
    assertThat(project.statements().transactions(null, null)).anyMatch(one -> one.satoshis() == 77);
    assertThatThrownBy(() -> project.invoices().create(1000))
        .hasFieldOrPropertyWithValue("code", ErrorCode.NOT_OFFERED);
    assertThatThrownBy(() -> project.invoices().get("ab"))
        .hasFieldOrPropertyWithValue("code", ErrorCode.INVALID);
    // Only an owner's key may transfer; the role is refused.
    assertThatThrownBy(() -> project.transfers().transfer("0".repeat(32), 1L, "contract"))
        .extracting("code")
        .isIn(ErrorCode.NOT_FOUND, ErrorCode.FORBIDDEN);
    assertThat(billing.priceHistory()).isNotEmpty();
    assertThat(project.limits().setLimit(2_000_000_000L).satoshisPerDay())
        .isEqualTo(2_000_000_000L);
    assertThat(project.limits().limit().reached()).isFalse();
    assertThat(project.limits().setLimit(null).satoshisPerDay()).isNull();
    assertThat(PriceListJson.read(billing.prices()).prices()).isNotEmpty();
    TestCluster.await()
        .pollInterval(Duration.ofSeconds(3))
        .until(() -> !billing.receipts(0).receipts().isEmpty());
  }

  private static String key(String digits) {
    return WalletKey.parse(digits.repeat(32)).publicKey().hex();
  }
}
