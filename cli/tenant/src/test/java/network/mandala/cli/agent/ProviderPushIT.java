package network.mandala.cli.agent;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.bridge.BridgeProcess;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.config.BridgeSecrets;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.bridge.testing.SwallowingRegistry;
import network.mandala.cli.network.CliProcesses;
import network.mandala.cli.network.Offerings;
import network.mandala.cli.network.TestNetwork;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.project.Role;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.fixtures.StubServer;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.database.DatabaseSettings;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.registry.PushAccess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A push to announced providers, at real bridges. The test plays their operators. */
class ProviderPushIT {
  private static final WalletKey BRIDGE_KEY = WalletKey.parse("11".repeat(32));
  private static final String PROJECT = "found-on-the-network";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final ApiServer otherApi = ApiServer.alone();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @TempDir Path home;

  @Test
  void eachProviderGetsItsTurnAndLaterCommandsFindTheBridge() throws IOException {
    try (var bridge = bridge(BRIDGE_KEY, client(api), mysql.settings());
        var network = new TestNetwork(home);
        var cli = new CliProcesses(home)) {
      bridge.start();
      var url = "http://127.0.0.1:" + bridge.port();
      var otherKey = WalletKey.parse("22".repeat(32)).publicKey().hex();
      network.add(Offerings.ofModel("laptop", "tiny"));
      network.add(Offerings.ofBridge("mistaken", url, otherKey));
      network.add(Offerings.ofBridge("north", url, BRIDGE_KEY.publicKey().hex()));

      var push =
          cli.start(
              "",
              "agent push ../../examples/hello-node -o json --provider laptop --provider mistaken --provider north",
              "--project=" + PROJECT,
              "--bootstrap=" + network.address());
      var id = makeProjectReady(api, PROJECT);
      var run = push.end();

      assertThat(run.failed())
          .containsSubsequence(
              "made a new key",
              "the push failed at 3 of 3 providers",
              "laptop: it hosts no agents",
              "mistaken: " + url + " has the identity key " + BRIDGE_KEY.publicKey().hex(),
              "but the provider announces " + otherKey,
              "north: project " + PROJECT + " has 0 satoshis there",
              url + "/api/v1/project/" + id + "/pay");
      assertThat(Json.PLAIN.readTree(run.out()).findValuesAsText("provider"))
          .containsExactly("laptop", "mistaken", "north");
      assertThat(cli.run("project delete --provider mistaken", PROJECT).failed())
          .contains("you have not pushed to a provider mistaken");
      assertThat(
              Json.PLAIN
                  .readTree(cli.config().resolve("logins.json").toFile())
                  .hasNonNull("current"))
          .as("other commands go where they went before")
          .isFalse();
      cli.run("project delete --provider north", PROJECT).ok();
      assertThat(project(api, PROJECT)).isEmpty();
    }
  }

  @Test
  void oneKeyDeploysAtTwoProvidersOnceItsProjectsThereHaveFunds() throws IOException {
    var southKey = WalletKey.parse("33".repeat(32));
    var southDatabase = mysql.another();
    try (var north = bridge(BRIDGE_KEY, client(api), mysql.settings());
        var south = bridge(southKey, withStalledWatches(otherApi), southDatabase);
        var southLedger = Ledger.open(southDatabase);
        var northRegistry = SwallowingRegistry.start();
        var southRegistry = SwallowingRegistry.start();
        var network = new TestNetwork(home);
        var cli = new CliProcesses(home)) {
      north.start();
      south.start();
      network.add(
          Offerings.ofBridge(
              "north", "http://127.0.0.1:" + north.port(), BRIDGE_KEY.publicKey().hex()));
      network.add(
          Offerings.ofBridge(
              "south", "http://127.0.0.1:" + south.port(), southKey.publicKey().hex()));

      var push =
          cli.start(
              "",
              "agent push ../../examples/hello-node --project twice --access members --no-wait --provider north --provider south",
              "--bootstrap=" + network.address());
      var atNorth = fundProject(api, "twice", mysql.ledger(), northRegistry);
      var atSouth = fundProject(otherApi, "twice", southLedger, southRegistry);

      var run = push.end();
      assertThat(run.err()).contains("token create --role caller --project twice'");
      assertThat(run.ok().lines())
          .satisfiesExactly(
              line -> assertThat(line).endsWith("--project twice --provider north"),
              line -> assertThat(line).endsWith("--provider south"));
      assertThat(source(api, atNorth)).startsWith(northRegistry.host());
      assertThat(source(otherApi, atSouth)).startsWith(southRegistry.host());
      var key =
          WalletKey.parse(Files.readString(cli.config().resolve("key")).strip()).publicKey().hex();
      for (var project : List.of(atNorth, atSouth)) {
        assertThat(project.getSpec().admins()).containsExactly(new Admin(key, Role.OWNER));
      }

      // A later command finds the project by its name, so the bridge's cache must have caught up.
      otherApi
          .client()
          .resource(atSouth)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\": {\"labels\": {\"watched\": \"true\"}}}");
      cli.enter(Path.of("../../examples/hello-node"));
      assertThat(cli.run("agent push --no-wait").ok().lines())
          .as("the folder remembers both")
          .satisfiesExactly(
              line -> assertThat(line).endsWith(":" + north.port()),
              line -> assertThat(line).endsWith(":" + south.port()));
      cli.run("agent delete hello-node --provider south --yes").ok();
      assertThat(cli.config().resolve("folders.json"))
          .content()
          .contains("\"north\"")
          .doesNotContain("\"south\"");
      assertThat(cli.run("agent push --no-wait").ok().lines())
          .as("the folder follows the copy that is left")
          .satisfiesExactly(line -> assertThat(line).endsWith(":" + north.port()));
      assertThat(cli.run("agent status").ok()).contains("At north").doesNotContain("At south");
    }
  }

  @Test
  void aBridgesUrlLeadsToTheProvidersOfItsNetwork() throws IOException {
    try (var market = StubServer.start();
        var bridge =
            bridge(
                BRIDGE_KEY, client(api), mysql.settings(), ", marketUrl: '" + market.url() + "'");
        var alone = bridge(BRIDGE_KEY, client(api), mysql.settings());
        var network = new TestNetwork(home);
        var cli = new CliProcesses(home)) {
      network.add(Offerings.ofAgents("north", 1));
      var south = network.add(Offerings.ofAgents("south", 2));
      network.backdate(south, Duration.ofDays(40));
      var listing =
          "{\"addresses\": [\"%s\"], \"bootstrapPeers\": [], \"providers\": []}"
              .formatted(network.addressWithId());
      market.on("/network", exchange -> StubServer.respond(exchange, 200, listing));
      bridge.start();
      alone.start();

      var listed =
          cli.run(
              "providers list",
              "--bootstrap=http://127.0.0.1:" + alone.port(),
              "--bootstrap=http://127.0.0.1:" + bridge.port());

      assertThat(listed.ok()).contains("north", "south");
      assertThat(listed.ok()).as("a peer that a URL names is no witness").doesNotContain(" 40d ");
      assertThat(listed.err()).contains(alone.port() + " names no peer");
    }
  }

  @Test
  void aPushFollowsAllDeploymentsWhereOneHasLoggedInAndStatusShowsEachCopy() throws IOException {
    var southDatabase = mysql.another();
    var strangersRequests = new AtomicInteger();
    try (var north = bridge(BRIDGE_KEY, client(api), mysql.settings());
        var southLedger = Ledger.open(southDatabase);
        var northRegistry = SwallowingRegistry.start();
        var southRegistry = SwallowingRegistry.start();
        var stranger = StubServer.start();
        var cli = new CliProcesses(home)) {
      stranger.on("/", _ -> strangersRequests.incrementAndGet());
      north.start();
      try (var south = bridge(WalletKey.parse("33".repeat(32)), client(otherApi), southDatabase)) {
        south.start();
        var urls = List.of("http://127.0.0.1:" + north.port(), "http://127.0.0.1:" + south.port());
        urls.forEach(url -> cli.run("login --remote", url).ok());
        var created = cli.start("", "project create here --remote", urls.getFirst());
        var atNorth = fundProject(api, "here", mysql.ledger(), northRegistry);
        created.end().ok();
        created = cli.start("", "project create there");
        var atSouth = fundProject(otherApi, "there", southLedger, southRegistry);
        created.end().ok();
        var folder = Files.createDirectory(home.resolve("shop"));
        Files.writeString(folder.resolve("index.js"), "");
        Files.writeString(folder.resolve("package.json"), "{}");
        Files.writeString(
            folder.resolve("agent-manifest.json"),
            """
            {"schema": "mandala-agent", "name": "hello-node", "agent": {"runtime": "node"}, "deployments": [
              {"name": "stranger", "provider": "mandala", "projectID": "any", "MandalaCloudURL": "%s"},
              {"name": "north", "provider": "mandala", "projectID": "here", "MandalaCloudURL": "%s/"},
              {"name": "south", "provider": "mandala", "projectID": "there", "MandalaCloudURL": "%s"}]}
            """
                .formatted(stranger.url(), urls.getFirst(), urls.getLast()));
        cli.enter(folder);

        var push = cli.run("agent push . --no-wait -o json");

        assertThat(push.failed())
            .contains("failed at 1 of 3", "stranger: you have not logged in there");
        assertThat(Json.PLAIN.readTree(push.out()))
            .map(it -> it.path("provider").asText() + " " + it.path("agents").size())
            .containsExactly("stranger 0", "north 1", "south 1");
        assertThat(source(api, atNorth)).startsWith(northRegistry.host());
        assertThat(source(otherApi, atSouth)).startsWith(southRegistry.host());

        var chosen = cli.run("agent push --no-wait -o json --project there");
        cli.run("providers forget stranger").ok();

        assertThat(Json.PLAIN.readTree(chosen.ok()).path("kind").asText()).isEqualTo("Agent");
        assertThat(cli.run("agent status").ok())
            .containsSubsequence("At north", "hello-node", "At south", "hello-node");
      }

      var status = cli.run("agent status -o json");

      assertThat(status.failed()).contains("1 of 2 copies gave no status: south");
      var json = Json.PLAIN.readTree(status.out());
      assertThat(json.at("/metadata/name").asText()).isEqualTo("hello-node");
      assertThat(json.at("/copies/1/error").asText()).contains("does not answer");
      assertThat(strangersRequests).hasValue(0);
    }
  }

  private static String source(ApiServer cluster, Project project) {
    var agents =
        cluster
            .client()
            .resources(Agent.class)
            .inNamespace(Namespaces.ofProject(project.getMetadata().getName()));
    return agents.withName("hello-node").require().getSpec().source().artifact();
  }

  /** Gives the project that a push has created what an upload needs. */
  private static Project fundProject(
      ApiServer cluster, String name, Ledger ledger, SwallowingRegistry registry) {
    var project =
        eventually().until(() -> project(cluster, name), Optional::isPresent).orElseThrow();
    var id = project.getMetadata().getName();
    var namespace = Namespaces.ofProject(id);
    var client = cluster.client();
    client.resource(TestResources.namespace(namespace)).create();
    var access =
        Map.of("host", registry.host(), "insecure", "true", "username", "u", "password", "p");
    client.resource(TestResources.secret(namespace, PushAccess.SECRET, access)).create();
    ledger
        .projects()
        .register(
            new LedgerProject(
                id,
                id,
                namespace,
                id,
                Network.valueOf(project.getSpec().network().name()),
                List.of(),
                Contacts.NONE));
    ledger.journal().credit(id, Satoshis.of(1000), "test-" + id, "test", "test");
    makeProjectReady(cluster, name);
    return project;
  }

  private static KubernetesClientBuilder client(ApiServer cluster) {
    return new KubernetesClientBuilder().withConfig(cluster.config());
  }

  /** The bridge's cache lacks a new project, as it may under load, until it is labeled watched. */
  private static KubernetesClientBuilder withStalledWatches(ApiServer cluster) {
    var stall =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (request.uri().toString().matches(".*/projects\\?.*watch=true.*")) {
              builder.uri(URI.create(request.uri() + "&labelSelector=watched"));
            }
          }
        };
    return client(cluster)
        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("stall", stall));
  }

  private BridgeProcess bridge(
      WalletKey key, KubernetesClientBuilder client, DatabaseSettings database) throws IOException {
    return bridge(key, client, database, "");
  }

  private BridgeProcess bridge(
      WalletKey key, KubernetesClientBuilder client, DatabaseSettings database, String more)
      throws IOException {
    var file =
        Files.writeString(
            home.resolve("bridge.yaml"),
            "{http: {host: 127.0.0.1, port: 0, drain: 0s}, health: {port: 0}, domain: node.test,"
                + " project: {readyTimeout: 1s}"
                + more
                + "}");
    return new BridgeProcess(
        BridgeConfig.load(file, Map.of()),
        new BridgeSecrets(key, List.of(), SessionKeys.parse("ab".repeat(32)), database),
        client.build(),
        Clock.systemUTC());
  }

  /** As the operator does. */
  private static String makeProjectReady(ApiServer cluster, String name) {
    var project =
        eventually().until(() -> project(cluster, name), Optional::isPresent).orElseThrow();
    var id = project.getMetadata().getName();
    var ready =
        new ConditionBuilder()
            .withType("Ready")
            .withStatus("True")
            .withReason("Ready")
            .withMessage("")
            .withLastTransitionTime("2026-01-01T00:00:00Z")
            .build();
    project.setStatus(
        new ProjectStatus(1L, id, Namespaces.ofProject(id), null, null, null, List.of(ready)));
    cluster.client().resource(project).updateStatus();
    return id;
  }

  private static Optional<Project> project(ApiServer cluster, String name) {
    return cluster.client().resources(Project.class).list().getItems().stream()
        .filter(it -> name.equals(it.getSpec().displayName()))
        .findFirst();
  }
}
