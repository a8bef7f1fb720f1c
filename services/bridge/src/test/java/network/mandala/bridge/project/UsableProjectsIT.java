package network.mandala.bridge.project;

import static network.mandala.ledger.Fixtures.openAccount;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.bridge.testing.RawClient;
import network.mandala.bridge.testing.RawClient.Answer;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bridge.testing.RunningBridge.Person;
import network.mandala.crds.project.Balance;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.testing.ApiServer;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.ledger.code.Code;
import network.mandala.ledger.code.CodeKind;
import network.mandala.ledger.code.JdbiCodes;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A creation answers with a usable project, or with an error that a retry mends. The bridge has
 * rights only where they are bound, and the test takes the operator's steps one by one.
 */
class UsableProjectsIT {
  @RegisterExtension static final ApiServer API = ApiServer.shared();
  @RegisterExtension static final MySqlServer MYSQL = MySqlServer.shared();

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final String USER = "usable-projects-bridge";
  private static final String RBAC = "rbac.authorization.k8s.io";
  private static final String V1 = "/api/v1/project/create";
  private static final String V2 = "/v2/projects";
  private static final String NAMED = "{\"name\": \"shop\"}";
  private static final long WELCOME = 500;
  private static final AtomicBoolean LOSES_CREATIONS = new AtomicBoolean();

  /** Two replicas of one installation, which differ in how long they wait. */
  private static RunningBridge patient;

  private static RunningBridge impatient;

  private final String digits = UUID.randomUUID().toString().replace("-", "");

  @BeforeAll
  static void start() {
    createRole(USER, "projects");
    createRole(USER + "-tenant", "agents", "secrets", "configmaps");
    API.client()
        .resource(
            new ClusterRoleBindingBuilder()
                .withMetadata(new ObjectMetaBuilder().withName(USER).build())
                .withNewRoleRef(RBAC, "ClusterRole", USER)
                .addNewSubject(RBAC, "User", USER, null)
                .build())
        .create();
    patient = replica("50s", (_, _) -> {});
    impatient =
        replica(
            "1s",
            (_, request) -> {
              if (LOSES_CREATIONS.get() && request.method().equals("POST")) {
                throw new KubernetesClientException("the API server is away");
              }
            });
  }

  @AfterAll
  static void stop() {
    patient.close();
    impatient.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {V1, V2})
  void theRequestsRightAfterACreationSucceed(String route) {
    var owner = invited(patient);

    var creation = later(() -> create(owner, route, NAMED));
    var id = awaitProject(owner);
    reportNamespace(id);
    reportAccount(id);
    bind(id);

    assertThat(idOf(creation.join())).isEqualTo(id);
    assertUsable(owner, id);
  }

  @ParameterizedTest
  @ValueSource(strings = {V1, V2})
  void eachMissingStepIsNamedAndEveryRetryContinuesTheSameProject(String route) {
    var owner = invited(impatient);

    assertRetryable(create(owner, route, NAMED), "has not seen it");
    var id = awaitProject(owner);
    reportNamespace(id);
    assertRetryable(create(owner, route, NAMED), "account");
    reportAccount(id);
    assertRetryable(create(owner, route, NAMED), "access");
    bind(id);
    var elsewhere = patient.stranger(digits);

    assertThat(idOf(create(elsewhere, route, NAMED))).isEqualTo(id);
    assertThat(projectsOf(owner)).hasSize(1).noneMatch(FirstDeposit::appliesTo);
    assertUsable(elsewhere, id);
  }

  @Test
  void aRetryStoresTheKeyThatTheFirstRequestCouldNot() {
    var owner = invited(impatient);
    var body =
        "{\"privateKey\": \"%s\", \"requiresBlockchainFunding\": true}".formatted(digits + digits);

    assertRetryable(create(owner, V1, body), "has not seen it");
    var id = prepare(awaitProject(owner));
    var elsewhere = patient.stranger(digits);

    assertThat(idOf(create(elsewhere, V1, body))).isEqualTo(id);
    var secrets = API.client().secrets().inNamespace(Namespaces.ofProject(id));
    assertThat(secrets.withName("mandala-bridge-key").require().getData().get("SERVER_PRIVATE_KEY"))
        .asBase64Decoded()
        .asString()
        .isEqualTo(digits + digits);
    assertThat(info(elsewhere, id).path("requiresBlockchainFunding").intValue()).isOne();
  }

  /** The owner may have one unfunded project, so a second one shows as a refusal. */
  @Test
  void onlyTheRetryOfARequestThatFailedGetsItsProject() {
    var owner = invited(patient);
    var twin = impatient.stranger(digits);

    var first = later(() -> create(owner, V1, NAMED));
    var id = awaitProject(owner);
    var meanwhile = create(twin, V1, NAMED);
    prepare(id);

    assertThat(idOf(first.join())).isEqualTo(id);
    assertThat(List.of(meanwhile, create(twin, V1, NAMED)))
        .allSatisfy(answer -> assertThat(answer.toString()).contains("limit of 1 unfunded"));
  }

  @Test
  void aRequestForAnotherProjectDoesNotGetTheUnfinishedOne() {
    var owner = invited(impatient);
    assertRetryable(create(owner, V1, NAMED), "has not seen it");
    prepare(awaitProject(owner));

    assertThat(
            List.of(
                "{\"name\": \"mill\"}",
                "{\"name\": \"shop\", \"network\": \"testnet\"}",
                "{\"name\": \"shop\", \"privateKey\": \"" + digits + digits + "\"}"))
        .allSatisfy(
            body -> assertThat(create(owner, V1, body).toString()).contains("limit of 1 unfunded"));
  }

  @Test
  void aRetryDoesNotBringBackAProjectThatWasDeletedMeanwhile() {
    var owner = invited(impatient);
    assertRetryable(create(owner, V1, NAMED), "has not seen it");
    var deleted = prepare(awaitProject(owner));
    API.client().resources(Project.class).withName(deleted).delete();
    new JdbiNewProjects(MYSQL.ledger().database()).forget(deleted);
    await()
        .atMost(SOON)
        .until(() -> owner.call("/project/list", "{}", 200).get("projects").isEmpty());

    assertRetryable(create(owner, V1, NAMED), "has not seen it");

    assertThat(awaitProject(owner)).isNotEqualTo(deleted);
    assertThat(projectsOf(owner))
        .as("the welcome credit is used")
        .allMatch(FirstDeposit::appliesTo);
  }

  @Test
  void aFailedRequestIsRememberedForAnHour() {
    var unfinished = new JdbiUnfinishedProjects(MYSQL.ledger().database(), Duration.ofMinutes(-59));
    var older = new JdbiUnfinishedProjects(unfinished.database(), Duration.ofMinutes(-61));
    unfinished.begin("recent", digits);
    older.begin("old", digits);

    unfinished.forgetOld();

    assertThat(unfinished.claim(digits)).contains("recent");
  }

  @Test
  void aCreationThatNeverReachedTheClusterUsesUpNoWelcomeCredit() {
    var owner = invited(impatient);
    LOSES_CREATIONS.set(true);
    var lost = create(owner, V1, "{\"name\": \"lost\"}");
    LOSES_CREATIONS.set(false);

    create(owner, V2, NAMED);

    assertThat(lost.status()).isEqualTo(503);
    assertThat(projectsOf(owner)).hasSize(1).noneMatch(FirstDeposit::appliesTo);
  }

  @Test
  void aProjectThatAwaitsItsDepositNeedsItsAccountAndNoNamespace() {
    var owner = impatient.person(digits);
    assertRetryable(create(owner, V2, NAMED), "has not seen it");
    var id = awaitProject(owner);
    var awaiting =
        List.of(
            condition("Ready", "False", "AwaitingDeposit"),
            condition("NamespaceReady", "False", "AwaitingDeposit"));

    report(id, null, null, awaiting);
    assertRetryable(create(owner, V2, NAMED), "account");
    report(id, null, new Balance(0L, null, null, null), awaiting);

    assertThat(create(owner, V2, NAMED).body().path("state").asText()).isEqualTo("UNPAID");
  }

  @Test
  void aReplicaWhoseCacheIsBehindServesTheNewProject() {
    var owner = invited(patient);
    var creation = later(() -> create(owner, V1, NAMED));
    var id = awaitProject(owner);

    try (var behind = replica("1s", UsableProjectsIT::watchNothing)) {
      prepare(id);
      assertThat(idOf(creation.join())).isEqualTo(id);

      assertUsable(behind.stranger(digits), id);
    }
  }

  /** As while the bridge is added to an installation, whose operator does not know it yet. */
  @Test
  void aProjectIsNotShownAsReadyBeforeTheBridgeHasAccess() {
    var owner = invited(impatient);
    create(owner, V2, NAMED);
    var id = awaitProject(owner);
    reportNamespace(id);
    reportAccount(id);
    await().atMost(SOON).until(() -> show(owner, V2).at("/items/0").has("balance"));

    var asOperation = operation(owner, id, "project.get").body().at("/result/status/conditions/0");
    var refused = operation(owner, id, "agent.list");

    assertThat(show(owner, V2 + "/" + id).path("state").asText()).isEqualTo("PREPARING");
    assertThat(asOperation.path("reason").asText()).isEqualTo("Preparing");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.toString()).contains("being prepared");
  }

  private static void assertUsable(Person owner, String id) {
    assertThat(info(owner, id).at("/billing/balance").longValue()).isEqualTo(WELCOME);
    owner.call("/project/" + id + "/agent/config", "{\"config\": {\"A\": \"b\"}}", 200);
    assertThat(operation(owner, id, "agent.list").status()).isEqualTo(200);
    assertThat(show(owner, V2 + "/" + id).path("state").asText()).isEqualTo("READY");
  }

  private static void assertRetryable(Answer answer, String why) {
    assertThat(answer.status()).as(answer.toString()).isEqualTo(503);
    assertThat(answer.body().toString()).contains(why, "Repeat the same request");
  }

  private static RunningBridge replica(
      String readyTimeout, BiConsumer<BasicBuilder, HttpRequest> beforeRequest) {
    var interceptor =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            beforeRequest.accept(builder, request);
          }
        };
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(API.configAs(USER))
            .withHttpClientBuilderConsumer(
                http -> http.addOrReplaceInterceptor("test", interceptor))
            .build();
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> client.resources(Project.class).list() != null);
    return RunningBridge.start(
        API,
        MYSQL,
        Map.of(
            "PROJECT_READY_TIMEOUT",
            readyTimeout,
            "PROJECT_MOST_FREE",
            "1",
            "PROJECT_FREE_BALANCE",
            Long.toString(WELCOME),
            "PROJECT_TEMPLATE_DEPOSIT_SATOSHIS",
            "900"),
        Clock.systemUTC(),
        client);
  }

  /** The cache then keeps what it has listed at its start. */
  private static void watchNothing(BasicBuilder builder, HttpRequest request) {
    if (request.uri().toString().contains("watch=true")) {
      builder.uri(URI.create(request.uri() + "&labelSelector=nothing"));
    }
  }

  private Person invited(RunningBridge bridge) {
    var person = bridge.person(digits);
    new JdbiCodes(MYSQL.ledger().database(), Clock.systemUTC())
        .issue(
            Code.random(new SecureRandom()),
            new JdbiCodes.Terms(CodeKind.INVITATION, 0, "", null, person.key()),
            "test");
    return person;
  }

  /** Only /v2 reads the key. */
  private static Answer create(Person owner, String route, String body) {
    var headers = Map.of("content-type", "application/json", "idempotency-key", "first");
    return owner.client().send(owner.client().sign("POST", route, headers, RawClient.utf8(body)));
  }

  private static String idOf(Answer created) {
    assertThat(created.status()).as(created.toString()).isBetween(200, 201);
    return created.body().path(created.status() == 200 ? "projectId" : "id").asText();
  }

  private static JsonNode info(Person owner, String id) {
    return owner.call("/project/" + id + "/info", "{}", 200);
  }

  private static JsonNode show(Person owner, String path) {
    return owner.client().send(owner.client().sign("GET", path, Map.of(), new byte[0])).body();
  }

  private static Answer operation(Person owner, String id, String name) {
    return owner.client().send(owner.client().post(V2 + "/" + id + "/operations/" + name, "{}"));
  }

  private static CompletableFuture<Answer> later(Supplier<Answer> request) {
    return CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
  }

  private static List<Project> projectsOf(Person owner) {
    return API.client().resources(Project.class).list().getItems().stream()
        .filter(
            project ->
                project.getSpec().admins().stream()
                    .anyMatch(member -> member.identityKey().equals(owner.key())))
        .toList();
  }

  private static String awaitProject(Person owner) {
    var found = await().atMost(SOON).until(() -> projectsOf(owner), all -> !all.isEmpty());
    return found.getFirst().getMetadata().getName();
  }

  private static String prepare(String id) {
    reportNamespace(id);
    reportAccount(id);
    bind(id);
    return id;
  }

  /** An operator that neither knows the bridge nor reaches the ledger calls this ready. */
  private static void reportNamespace(String id) {
    var metadata = new ObjectMetaBuilder().withName(Namespaces.ofProject(id)).build();
    API.client().resource(new NamespaceBuilder().withMetadata(metadata).build()).create();
    reportReady(id, null);
  }

  private static void reportAccount(String id) {
    var namespace = Namespaces.ofProject(id);
    var ledger = MYSQL.ledger();
    openAccount(ledger, id, namespace, Network.MAIN);
    ledger.journal().welcome(id, Satoshis.of(WELCOME));
    reportReady(id, new Balance(WELCOME, null, null, null));
  }

  private static void bind(String id) {
    API.client()
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withName(USER)
                .withNamespace(Namespaces.ofProject(id))
                .endMetadata()
                .withNewRoleRef(RBAC, "ClusterRole", USER + "-tenant")
                .addNewSubject(RBAC, "User", USER, null)
                .build())
        .create();
  }

  private static void reportReady(String id, Balance balance) {
    report(
        id,
        Namespaces.ofProject(id),
        balance,
        List.of(condition("Ready", "True", "Ready"), condition("NamespaceReady", "True", "Ready")));
  }

  private static void report(
      String id, String namespace, Balance balance, List<Condition> conditions) {
    var project = API.client().resources(Project.class).withName(id).require();
    project.setStatus(new ProjectStatus(1L, id, namespace, null, balance, 0, conditions));
    API.client().resource(project).updateStatus();
  }

  private static Condition condition(String type, String status, String reason) {
    return new Condition("2026-01-01T00:00:00Z", "", 1L, reason, status, type);
  }

  private static void createRole(String name, String... resources) {
    var rule =
        new PolicyRuleBuilder()
            .withApiGroups("", HasMetadata.getGroup(Project.class))
            .withResources(resources)
            .withVerbs("*");
    API.client()
        .resource(
            new ClusterRoleBuilder()
                .withMetadata(new ObjectMetaBuilder().withName(name).build())
                .withRules(rule.build())
                .build())
        .create();
  }
}
