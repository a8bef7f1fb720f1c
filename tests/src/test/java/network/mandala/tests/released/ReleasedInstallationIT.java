package network.mandala.tests.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.apikey.ApiKey;
import network.mandala.ledger.apikey.ApiKeySecret;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.operator.testing.TestOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.FieldSource;

/** Today's ledger, operator, bridge and command line take over what a release stored. */
@ParameterizedClass(name = "{0}")
@FieldSource("network.mandala.tests.released.Fixture#RELEASES")
class ReleasedInstallationIT {
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();
  @RegisterExtension static final OnlyLoopback NETWORK = new OnlyLoopback();

  /** A command's first word, and a field that it computes from the machine's clock. */
  private static final Pattern DEPENDS_ON_TODAY =
      Pattern.compile("ledger\\S*\\.(burnSatoshisPerHour|runwaySeconds)=|token\\S*\\.state=");

  /** The operator reads no message, and replaces this one when it has handled the resource. */
  private static final String NOT_RECONCILED = "not reconciled yet";

  @TempDir private static Path folder;

  private static final List<AutoCloseable> RUNNING = new ArrayList<>();
  private static Fixture fixture;
  private static ApiServer api;
  private static TestOperator operator;
  private static Ledger ledger;
  private static String bridgeUrl;
  private static Commands mandala;
  private static List<JsonNode> stored;
  private static List<String> rowsBefore;
  private static List<String> rowsAfter;

  @Parameter private String release;

  @BeforeParameterizedClassInvocation
  static void upgradeFrom(String release) throws Exception {
    fixture = Fixture.unpack(release, Files.createDirectory(folder.resolve(release)));
    // Nothing in the fixture expires while the years pass.
    var clock = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), fixture.time()));
    stored = fixture.documents("objects.jsonl");
    migrateLedger();
    api = running(ApiServer.started());
    var resources = ofKind("Project", "Agent", "Spore", "Runner");
    resources.forEach(resource -> readyCondition(resource).put("message", NOT_RECONCILED));
    StoredObjects.store(api, stored);
    var upgrade = Upgrade.apply(api, fixture);
    operator = running(upgrade.startOperator(clock));
    var bridge = running(upgrade.startBridge(clock));
    bridgeUrl = "http://localhost:" + bridge.port();
    fixture.replace("http://localhost:7777", bridgeUrl);
    mandala = running(new Commands(fixture));
    mandala.useCluster(api.kubeconfig());
    for (var resource : resources) {
      await(StoredObjects.name(resource))
          .until(
              () -> readyCondition(StoredObjects.current(api, resource)).path("message").asText(),
              message -> !message.equals(NOT_RECONCILED));
    }
    operator.awaitIdle("Project", "Agent", "Spore", "Runner", "InferenceJob");
  }

  private static ObjectNode readyCondition(JsonNode resource) {
    return (ObjectNode)
        resource
            .at("/status/conditions")
            .valueStream()
            .filter(it -> it.path("type").asText().equals("Ready"))
            .findFirst()
            .orElseThrow();
  }

  /** The ledger's user keeps its password, and only the address in its Secret changes. */
  private static void migrateLedger() throws Exception {
    var database = MYSQL.another();
    var secret =
        ofKind("Secret").stream()
            .filter(it -> it.at("/metadata/name").asText().equals("mandala-ledger"))
            .findFirst()
            .orElseThrow()
            .withObjectProperty("data");
    var user = new String(secret.path("user").binaryValue(), UTF_8);
    var password = new String(secret.path("password").binaryValue(), UTF_8);
    ledger = running(Ledger.open(database));
    try (var root = DriverManager.getConnection(database.jdbcUrl(), database.user(), "")) {
      LedgerDump.load(
          root,
          """
          drop user if exists %1$s;
          create user %1$s identified by '%2$s';
          grant all on %3$s.* to %1$s;
          """
              .formatted(user, password, root.getCatalog()));
      LedgerDump.load(root, fixture.text("ledger.sql"));
      var columns = LedgerDump.columns(root);
      rowsBefore = LedgerDump.rows(root, columns);
      ledger.database().migrate();
      rowsAfter = LedgerDump.rows(root, columns);
    }
    secret.put("url", (database.jdbcUrl() + "?allowPublicKeyRetrieval=true").getBytes(UTF_8));
  }

  private static <T extends AutoCloseable> T running(T part) {
    RUNNING.add(part);
    return part;
  }

  @AfterParameterizedClassInvocation
  static void stop() throws Exception {
    while (!RUNNING.isEmpty()) {
      RUNNING.removeLast().close();
    }
  }

  @Test
  void theMigrationsKeepEveryColumnAndRow() {
    assertThat(rowsBefore).hasSizeGreaterThan(50).isSubsetOf(rowsAfter);
  }

  @Test
  void theLedgerPassesItsAudit() {
    assertThat(mandala.run("ledger", "audit").exitCode()).isZero();
  }

  /** They show balances, entries, receipts, keys, releases and variables. */
  @Test
  void commandsPrintEveryFieldThatTheReleasePrinted() throws IOException {
    var commands = fixture.documents("commands.jsonl");
    var lost = new ArrayList<String>();
    for (var command : commands) {
      var arguments = command.path("arguments").valueStream().map(JsonNode::asText);
      var output =
          mandala.output(
              Stream.concat(arguments, Stream.of("--output", "json")).toArray(String[]::new));
      Fields.lost(command.path("output"), Fixture.JSON.valueToTree(Fixture.parse(output))).stream()
          .filter(
              field ->
                  !DEPENDS_ON_TODAY
                      .matcher(command.at("/arguments/0").asText() + field)
                      .lookingAt())
          .forEach(field -> lost.add(command.path("arguments") + field));
    }

    assertThat(commands).isNotEmpty();
    assertThat(lost).isEmpty();
  }

  @Test
  void theApiKeyAndTheTokenStillWork() throws IOException {
    var key = ledger.apiKeys().find(ApiKeySecret.parse(fixture.text("api.key")).orElseThrow());

    assertThat(key).map(ApiKey::project).hasValue("kept");
    assertThat(key.orElseThrow().state(fixture.time())).isEqualTo(ApiKey.State.USABLE);
    if (Fixture.releasesSince("aafff766").contains(release)) {
      var agents = URI.create(bridgeUrl + "/v2/projects/kept/agents").toURL().openConnection();
      agents.setRequestProperty("Authorization", "Bearer " + fixture.text("member.token"));

      assertThat(Fixture.JSON.readTree(agents.getInputStream()).findValuesAsText("name"))
          .contains("guestbook");
    }
  }

  /** No pod starts here, and a spore's bundle cannot be pulled. */
  @Test
  void theOperatorFindsNoFault() throws IOException {
    var well = Set.of("Ready", "Running", "Serving", "Completed");
    var waiting = Set.of("DatabasePreparing", "Loading", "Launching");
    var faults = new ArrayList<String>();
    for (var resource : ofKind("Project", "Agent", "Spore", "Runner", "InferenceJob")) {
      var ready = readyCondition(StoredObjects.current(api, resource));
      var reason = ready.path("reason").asText();
      boolean lacksBundle =
          resource.path("kind").asText().equals("Spore") && reason.equals("RegistryUnavailable");
      if (!well.contains(reason) && !waiting.contains(reason) && !lacksBundle) {
        faults.add(StoredObjects.name(resource) + ": " + ready);
      }
    }

    assertThat(faults).isEmpty();
    assertThat(operator.get("/metrics").body().lines())
        .noneMatch(
            line -> line.matches("mandala_reconcile_seconds_count.*result=\"(bug|user)\".*"));
  }

  @Test
  void resourcesKeepTheirSpecs() throws IOException {
    assertKept("/spec", "Project", "Agent", "Spore", "Runner", "InferenceJob");
  }

  @Test
  void secretsKeepTheirValues() throws IOException {
    assertKept("/data", "Secret");
  }

  @Test
  void claimsKeepTheirNamesAndVolumes() throws IOException {
    assertKept("/spec", "PersistentVolumeClaim");
    assertThat(api.client().persistentVolumeClaims().inAnyNamespace().list().getItems())
        .hasSameSizeAs(ofKind("PersistentVolumeClaim"))
        .noneMatch(claim -> claim.isMarkedForDeletion());
  }

  @Test
  void agentsKeepTheirReleasesAndAddresses() throws IOException {
    for (var field : List.of("release", "image", "url")) {
      assertKept("/status/" + field, "Agent");
    }
    assertKept("/status/projectId", "Project");
    assertKept("/data", "ControllerRevision");
  }

  @Test
  void nothingIsBuiltOrRunAgain() {
    assertThat(api.client().batch().v1().jobs().inAnyNamespace().list().getItems())
        .map(job -> job.getMetadata().getUid())
        .allMatch(
            uid -> stored.stream().anyMatch(it -> it.at("/metadata/uid").asText().equals(uid)));
  }

  @Test
  void thePodsOfAgentsAndDatabasesChangeOnlyWhereTheyMust() throws IOException {
    var workloads =
        ofKind("Deployment", "StatefulSet").stream()
            .filter(it -> it.at("/metadata/ownerReferences/0/kind").asText().equals("Agent"))
            .toList();
    var needless = new ArrayList<String>();
    for (var workload : workloads) {
      var now = StoredObjects.current(api, workload);
      assertThat(now.at("/spec/replicas")).isEqualTo(workload.at("/spec/replicas"));
      Fields.lost(workload.at("/spec/template"), now.at("/spec/template")).stream()
          .filter(field -> field.contains(".env["))
          .forEach(field -> needless.add(StoredObjects.name(workload) + " " + field));
      Fields.changed(workload.at("/spec/template"), now.at("/spec/template")).stream()
          .filter(path -> !Restarts.isNeeded(release, path))
          .forEach(path -> needless.add(StoredObjects.name(workload) + " " + path));
    }

    assertThat(workloads).map(it -> it.path("kind").asText()).contains("Deployment", "StatefulSet");
    assertThat(needless).isEmpty();
  }

  private static void assertKept(String pointer, String... kinds) throws IOException {
    var lost = new ArrayList<String>();
    for (var object : ofKind(kinds)) {
      Fields.lost(object.at(pointer), StoredObjects.current(api, object).at(pointer))
          .forEach(field -> lost.add(StoredObjects.name(object) + " " + field));
    }
    assertThat(lost).isEmpty();
  }

  private static List<JsonNode> ofKind(String... kinds) {
    var objects =
        stored.stream().filter(it -> List.of(kinds).contains(it.path("kind").asText())).toList();
    assertThat(objects).isNotEmpty();
    return objects;
  }
}
