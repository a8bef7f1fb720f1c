package network.mandala.bridge.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.bucket.Bucket;
import network.mandala.bucket.ExportCopies;
import network.mandala.bucket.SeaweedFs;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.testing.ApiServer;
import network.mandala.fixtures.Clocks;
import network.mandala.fixtures.StubServer;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.change.Change;
import network.mandala.ledger.change.ChangeQuery;
import network.mandala.ledger.change.JdbiChanges;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.service.TenantService;
import network.mandala.tenant.service.archive.ExportKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schedules on a real API server, and files in a real bucket. MovingIT has real archives. */
class ScheduledExportsIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();
  @RegisterExtension static final SeaweedFs S3 = new SeaweedFs();

  private static final String PASSPHRASE = "correct horse battery";
  private static final String OWNER = "02" + "ab".repeat(32);
  private static final List<String> LOOPBACK = List.of("127.0.0.1/32");

  private final Map<String, String> settings = S3.variables();
  private final List<ProjectApi> projects = new ArrayList<>();
  private final List<String> exported = new CopyOnWriteArrayList<>();
  private volatile Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private final Clock clock = Clocks.of(() -> now);
  private final ProjectApi demo = project("shop");
  private final ScheduledExports replica = replica(LOOPBACK, Duration.ofMinutes(5));
  private volatile Bucket.Content content = out -> out.write(1);
  private volatile BooleanSupplier isAllowed = () -> true;
  private volatile Set<String> owners = Set.of(OWNER);

  @AfterEach
  void deleteAgents() {
    for (var project : projects) {
      API.client().resources(Agent.class).inNamespace(namespace(project)).delete();
    }
  }

  @Test
  void theBucketGetsTheFileAsItIsAndKeepsTheNewestOfThisAgent() throws IOException {
    var large = new byte[17 << 20];
    new Random(1).nextBytes(large);
    try (var bucket = SeaweedFs.open(settings)) {
      var copies = new ExportCopies(bucket, "shop");
      copies.add(now.minusSeconds(60), "0000abcd", 1, out -> out.write(7));
      schedule(demo, "shop");

      for (int hour = 0; hour < 3; hour++) {
        content = hour == 2 ? out -> out.write(large) : content;
        assertThat(List.of(replica.runNext(), replica.runNext())).containsExactly(true, false);
        now = now.plus(Duration.ofHours(1));
      }

      var read = new ByteArrayOutputStream();
      copies.download(copies.newest(""), read);
      assertThat(read.toByteArray()).isEqualTo(large);
      assertThat(files())
          .map(name -> name.substring(9, 13))
          .containsExactly("1159", "1300", "1400");
      assertThat(copies.newest("20260301T13").sizeBytes()).isOne();
      assertThatThrownBy(() -> copies.newest("2025")).hasMessageContaining("20260301T140000Z");
    }
    assertThat(state().newest()).contains(Instant.parse("2026-03-01T14:00:00Z"));
    assertThat(audited()).hasSize(3).allMatch(change -> change.status().equals(Optional.of(200)));
  }

  @Test
  void anExportThatBreaksOffLeavesNoFileSaysWhyAndIsTriedAgain() throws IOException {
    schedule(demo, "shop");
    replica.runNext();
    var good = state().newest();
    now = now.plus(Duration.ofHours(1));
    content =
        out -> {
          out.write(new byte[9 << 20]);
          throw new IOException("the pod has ended");
        };

    replica.runNext();

    assertThat(state().failure()).isEqualTo("the pod has ended");
    assertThat(state().newest()).isEqualTo(good);
    assertThat(files()).hasSize(1);
    assertThat(replica.runNext()).isFalse();

    now = now.plus(Duration.ofMinutes(5));
    content = out -> out.write(1);
    replica.runNext();
    assertThat(state().failure()).isNull();
    assertThat(files()).hasSize(2);
  }

  @Test
  void aFileThatCannotBeReadBackDoesNotCountAndDisplacesNothing() throws IOException {
    settings.put("S3_URL", settings.get("S3_URL") + "/unreadable");
    demo.exportSchedules().schedule("shop", settings, PASSPHRASE, 1, 1);
    replica.runNext();
    var before = files();
    now = now.plus(Duration.ofHours(1));
    S3.refuse("GetObject", "*/unreadable/*");

    replica.runNext();

    assertThat(state().failure()).contains("cannot read");
    assertThat(files()).hasSize(1).isEqualTo(before);
  }

  @Test
  void wrongKeysCostNoExportAndAreShownNowhere() {
    settings.put("S3_SECRET_ACCESS_KEY", "mistyped-key");
    schedule(demo, "shop");

    replica.runNext();

    assertThat(state().failure()).contains("cannot list", "403");
    assertThat(exported).isEmpty();
    assertThat(Serialization.asJson(demo.agents().get("shop")) + audited())
        .doesNotContain("mistyped-key", PASSPHRASE);
    assertThat(ExportKeys.load(API.client(), namespace(demo), "shop").orElseThrow().bucket())
        .doesNotContainKey("ENCRYPTION_KEY");
  }

  @Test
  void aBucketAtAPrivateAddressIsNotCalled() {
    var calls = new CopyOnWriteArrayList<String>();
    try (var server = StubServer.start()) {
      server.on("/", exchange -> calls.add(exchange.getRequestMethod()));
      settings.put("S3_URL", server.url() + "/backups");
      schedule(demo, "shop");

      replica(List.of(), Duration.ofMinutes(5)).runNext();
    }

    assertThat(calls).isEmpty();
    assertThat(state().failure()).contains("public address");
  }

  @ParameterizedTest
  @CsvSource({"2000000, too long", "1, unknown key ***"})
  void aServersRefusalIsBoundedAndRepeatsNoKey(int padding, String shown) {
    try (var server = StubServer.start()) {
      var refusal = "<Error><Code>Denied</Code><Message>unknown key AKIA1</Message></Error>";
      server.on("/", exchange -> StubServer.respond(exchange, 403, refusal + " ".repeat(padding)));
      settings.put("S3_URL", server.url() + "/backups");
      settings.put("S3_ACCESS_KEY_ID", "AKIA1");
      schedule(demo, "shop");

      replica.runNext();
    }

    assertThat(state().failure()).contains(shown);
  }

  @Test
  void anExportEndsAtItsTimeLimit() {
    try (var server = StubServer.startConcurrent()) {
      server.stallOn("/", _ -> {});
      settings.put("S3_URL", server.url() + "/backups");
      schedule(demo, "shop");

      replica(LOOPBACK, Duration.ofSeconds(1)).runNext();
    }

    assertThat(state().failure()).contains("took longer");
  }

  @Test
  void noOtherReplicaRunsTheSameExportUntilItsLeaseEnds() {
    schedule(demo, "shop");
    var dead = new ExportQueue(API.client(), clock);
    assertThat(dead.claim(Duration.ofMinutes(10), _ -> true)).isPresent();

    assertThat(replica.runNext()).isFalse();
    now = now.plus(Duration.ofMinutes(10));
    assertThat(replica.runNext()).isTrue();
  }

  @Test
  void projectsTakeTurns() {
    var large = project("a", "b", "c");
    List.of("a", "b", "c").forEach(agent -> schedule(large, agent));
    replica.runNext();
    schedule(demo, "shop");
    change(demo, state().claimedUntil(now));

    replica.runNext();

    assertThat(exported).containsExactly("a", "shop");
  }

  @Test
  void theBucketOfAFormerOwnerGetsNothingMore() {
    schedule(demo, "shop");
    owners = Set.of();

    replica.runNext();

    assertThat(exported).isEmpty();
    assertThat(state().failure()).contains("no owner");
  }

  @Test
  void aSuspendedAgentIsNotExported() {
    schedule(demo, "shop");
    FieldManager.BRIDGE.merge(
        API.client().resource(demo.agents().get("shop")), Map.of("spec", Map.of("suspend", true)));

    assertThat(replica.runNext()).isFalse();
  }

  @Test
  void endingTheScheduleStopsItsExportAndDeletesItsKeys() {
    var answers = new CopyOnWriteArrayList<Boolean>();
    schedule(demo, "shop");
    content =
        _ -> {
          answers.add(isAllowed.getAsBoolean());
          demo.exportSchedules().unschedule("shop");
          answers.add(isAllowed.getAsBoolean());
        };

    replica.runNext();

    assertThat(answers).containsExactly(true, false);
    assertThat(ExportSchedule.of(demo.agents().get("shop"))).isEmpty();
    assertThat(
            API.client()
                .resources(Secret.class)
                .inNamespace(namespace(demo))
                .withName(ExportKeys.SECRET)
                .require()
                .getData())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "S3_URL, https://me:word@s3.example.com/b, 1, S3_URL must look like",
    "S3_URL, https://s3.example.com:port/b, 1, S3_URL must look like",
    "S3_ACCESS_KEY_ID, ' ', 1, lack S3_ACCESS_KEY_ID",
    "S3_REGION, two words, 1, S3_REGION must be one word",
    "S3_REGION, eu, 0, 1 to 720 hours"
  })
  void badSettingsAreRefused(String name, String value, int hours, String words) {
    settings.put(name, value);

    assertThatThrownBy(
            () -> demo.exportSchedules().schedule("shop", settings, PASSPHRASE, hours, 1))
        .hasMessageContaining(words)
        .hasMessageNotContaining("word@");
    assertThat(ExportSchedule.of(demo.agents().get("shop"))).isEmpty();
  }

  private void schedule(ProjectApi project, String agent) {
    project.exportSchedules().schedule(agent, settings, PASSPHRASE, 1, 2);
  }

  private static void change(ProjectApi project, ExportSchedule schedule) {
    FieldManager.BRIDGE.annotate(
        API.client().resource(project.agents().get("shop")),
        Map.of(ResourceAnnotations.EXPORT_SCHEDULE, schedule.annotation()));
  }

  private ExportSchedule state() {
    return ExportSchedule.of(demo.agents().get("shop")).orElseThrow();
  }

  private List<String> files() throws IOException {
    try (var bucket = SeaweedFs.open(settings)) {
      return List.copyOf(bucket.list("exports/shop").keySet());
    }
  }

  private List<Change> audited() {
    return new JdbiChanges(MYSQL.ledger().database()).find(new ChangeQuery(demo.name(), null, 50));
  }

  private static String namespace(ProjectApi project) {
    return Namespaces.ofProject(project.name());
  }

  private ProjectApi project(String... agents) {
    var client = API.client();
    var project =
        new ProjectApi(
            new TenantService(client, FieldManager.BRIDGE, OWNER, null, clock),
            "p" + UUID.randomUUID().toString().substring(0, 8));
    client
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(namespace(project))
                .endMetadata()
                .build())
        .create();
    for (var name : agents) {
      FieldManager.BRIDGE.apply(
          client, Agent.class, namespace(project), name, Map.of("source", Map.of("image", "a:1")));
    }
    projects.add(project);
    return project;
  }

  private ScheduledExports replica(List<String> allowed, Duration time) {
    return new ScheduledExports(
        new ScheduleSettings(time, allowed, List.of()),
        API.client(),
        new StandIn(),
        new JdbiChanges(MYSQL.ledger().database()),
        clock);
  }

  private final class StandIn implements ScheduledExports.Exporter {
    @Override
    public Optional<Project> findProject(String name) {
      return Optional.of(Serialization.unmarshal("{\"spec\": {}}", Project.class));
    }

    @Override
    public boolean isOwner(String actor, Project project) {
      return owners.contains(actor);
    }

    @Override
    public boolean hasRoom(String project) {
      return true;
    }

    @Override
    public void write(
        Project project, String agent, String passphrase, BooleanSupplier check, OutputStream out)
        throws IOException {
      assertThat(passphrase).isEqualTo(PASSPHRASE);
      exported.add(agent);
      isAllowed = check;
      content.writeTo(out);
    }
  }
}
