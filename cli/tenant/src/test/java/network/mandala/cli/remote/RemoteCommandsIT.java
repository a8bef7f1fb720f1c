package network.mandala.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.BridgeProcess;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.config.BridgeSecrets;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.cli.Main;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.project.Role;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.domain.DomainProof;
import network.mandala.domain.testing.TestNameServer;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.testing.MySqlServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands, with a key file alone, at a whole node: a real API server, a real database. */
class RemoteCommandsIT {
  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @TempDir static Path folder;
  private static BridgeProcess node;
  private static TestNameServer dns;
  private static Path mine;
  private static Path another;
  private static Path third;

  /** How a command ended. */
  private record Result(int exitCode, String out, String err) {}

  @BeforeAll
  static void start() throws IOException {
    dns = TestNameServer.start();
    var file = folder.resolve("bridge.yaml");
    Files.writeString(
        file,
        "{http: {host: 127.0.0.1, port: 0, drain: 0s}, health: {port: 0}, domain: node.test,"
            + " project: {readyTimeout: 0s},"
            + " domains: {dns: {servers: ['127.0.0.1:%d']}}}".formatted(dns.address().getPort()));
    node =
        new BridgeProcess(
            BridgeConfig.load(file, Map.of()),
            new BridgeSecrets(
                WalletKey.parse("11".repeat(32)),
                List.of(),
                SessionKeys.parse("ab".repeat(32)),
                mysql.settings()),
            new KubernetesClientBuilder().withConfig(api.config()).build(),
            Clock.systemUTC());
    node.start();
    mine = keyFile("72");
    another = keyFile("73");
    third = keyFile("74");
  }

  @AfterAll
  static void stop() {
    node.close();
    dns.close();
  }

  @Test
  void aProjectIsMadeShownSharedAndDeletedWithAKeyFileAlone() throws JsonProcessingException {
    var id = json(run(mine, "project", "create", "cheese", "--wait=false")).at("/metadata/name");

    assertThat(json(run(mine, "project", "create", "cheese", "--wait=false")).at("/metadata/name"))
        .as("asked for again")
        .isEqualTo(id);
    assertThat(json(run(mine, "project", "list")).findValuesAsText("displayName"))
        .containsExactly("cheese");
    assertThat(json(run(mine, "project", "get", "cheese")).at("/metadata/name")).isEqualTo(id);
    assertThat(run(another, "project", "get", id.textValue()).err())
        .contains("the bridge refused (403)", "is not an owner, admin or viewer");
    var them = WalletKey.parse("73".repeat(32)).publicKey().hex();
    json(run(mine, "project", "admin", "add", "cheese", them, "--role", "viewer"));
    assertThat(json(run(mine, "project", "admin", "list", "cheese")).findValuesAsText("role"))
        .containsExactly("owner", "viewer");
    var removal = run(mine, "project", "admin", "remove", "cheese", them);
    json(removal);
    assertThat(removal.err()).contains("a viewer cannot read").doesNotContain("may have read");
    assertThat(json(run(mine, "agent", "list", "--project", "cheese"))).isEmpty();
    assertThat(run(mine, "agent", "status", "hello", "--project", "cheese").err())
        .contains("there is no agent hello in project cheese");
    assertThat(json(run(mine, "ledger", "show", "cheese")).at("/balanceSatoshis").intValue())
        .isZero();
    assertThat(json(run(mine, "ledger", "entries", "cheese"))).isEmpty();
    assertThat(run(another, "project", "delete", id.textValue()).err()).contains("(403)");
    assertThat(run(mine, "project", "delete", "cheese").exitCode()).isZero();
    assertThat(json(run(mine, "project", "list"))).isEmpty();
  }

  @Test
  void aStrangersProjectTakesNoNameOfMineUntilIAcceptIt() throws IOException {
    var stranger = keyFile("75");
    var guest = keyFile("76");
    var theirs = create(stranger, "shop");
    var guestKey = WalletKey.parse("76".repeat(32)).publicKey().hex();
    assertThat(run(stranger, "project", "admin", "add", "shop", guestKey, "--role", "owner").err())
        .contains("mandala project accept " + theirs);
    assertThat(run(guest, "project", "get", "shop").err()).contains("mandala project invitations");

    var own = create(guest, "shop");

    assertThat(own).isNotEqualTo(theirs);
    assertThat(json(run(guest, "project", "get", "shop")).at("/metadata/name").asText())
        .isEqualTo(own);
    assertThat(json(run(guest, "project", "invitations")).findValuesAsText("id"))
        .containsExactly(theirs);
    assertThat(run(guest, "project", "accept", "shop").err()).contains("no invitation with the ID");
    assertThat(run(guest, "project", "accept", theirs).err()).contains("has the same name");
    assertThat(run(guest, "project", "get", "shop").err())
        .contains("several projects", theirs, own);
    json(run(guest, "project", "leave", theirs));
    assertThat(run(guest, "project", "leave", "shop").err()).contains("you are the only owner");
  }

  @Test
  void aProjectThatTheProviderNamedLikeMineIsAcceptedAndLeftByItsId() throws IOException {
    var guest = keyFile("79");
    var owner = new Admin(WalletKey.parse("7a".repeat(32)).publicKey().hex(), Role.OWNER);
    var invited =
        new Admin(
            WalletKey.parse("79".repeat(32)).publicKey().hex(), Role.ADMIN, owner.identityKey());
    FieldManager.CLI.apply(
        api.client(), Project.class, null, "mill", Map.of("admins", List.of(owner, invited)));
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !json(run(guest, "project", "invitations")).isEmpty());
    var own = create(guest, "mill");

    mysql
        .ledger()
        .projects()
        .register(new LedgerProject(own, own, own, own, Network.MAIN, List.of(), Contacts.NONE));
    json(run(guest, "token", "create", "-p", own, "--name", "pipeline"));

    var preview =
        run(guest, "project", "admin", "remove", "mill", invited.identityKey(), "--dry-run");
    var accepted = run(guest, "project", "accept", "mill");
    var left = run(guest, "project", "leave", "mill");

    assertThat(accepted.exitCode()).isZero();
    assertThat(json(preview).findValuesAsText("name")).containsExactly("pipeline");
    assertThat(left.exitCode()).as(left.err()).isZero();
    assertThat(left.err()).doesNotContain("cannot tell", "pipeline");
    assertThat(accepted.err()).contains("has the same name");
    assertThat(json(run(guest, "project", "get", "mill")).at("/metadata/name").asText())
        .isEqualTo(own);
  }

  @Test
  void aKeyPaysMyProjectOfThatNameAndNeverSilentlyAStrangers() throws IOException {
    var me = keyFile("61");
    var stranger = keyFile("62");
    var myKey = WalletKey.parse("61".repeat(32)).publicKey().hex();
    var theirs = create(stranger, "bakery");
    json(run(stranger, "project", "admin", "add", theirs, myKey));
    var id = create(me, "buyer");
    mysql
        .ledger()
        .projects()
        .register(new LedgerProject(id, id, id, id, Network.MAIN, List.of(), Contacts.NONE));
    String[] createKey = {"key", "create", "-p", "buyer", "--max-price=5", "--agent=bakery/web"};

    assertThat(run(me, createKey).err()).contains("has no project bakery", "'web.bakery.'");
    var own = create(me, "bakery");
    assertThat(run(me, createKey).err()).contains("your project " + own).doesNotContain("warning");
    json(run(me, "project", "accept", theirs));
    assertThat(run(me, createKey).err()).contains("several of your projects", own, theirs);
    createKey[5] = "--agent=https://api.bakery.node.test/";
    json(run(me, createKey));
    json(run(me, "project", "leave", theirs));
    json(run(me, "project", "delete", own));
    create(me, "shop-k7x2p4");
    createKey[5] = "--agent=shop-k7x2p4/web";
    assertThat(run(me, createKey).err()).contains("may be another project's address");

    assertThat(json(run(me, "key", "list", "-p", id)).findValuesAsText("agents"))
        .containsExactlyInAnyOrder("bakery/web", own + "/web", "bakery/api");
  }

  @Test
  void aRemovalSaysWhatEndsAndAnOwnerKeepsWhatItAdopts() throws IOException {
    var owner = keyFile("77");
    var admin = keyFile("78");
    var adminKey = WalletKey.parse("78".repeat(32)).publicKey().hex();
    var id = create(owner, "farm");
    mysql
        .ledger()
        .projects()
        .register(new LedgerProject(id, id, id, id, Network.MAIN, List.of(), Contacts.NONE));
    json(run(owner, "project", "admin", "add", "farm", adminKey));
    var production = json(run(admin, "key", "create", "-p", id, "--name", "production")).path("id");
    json(run(admin, "key", "create", "-p", id, "--name", "laptop"));
    var token = json(run(admin, "token", "create", "-p", id, "--name", "pipeline")).path("id");

    assertThat(
            json(run(owner, "project", "admin", "remove", "farm", adminKey, "--dry-run"))
                .findValuesAsText("name"))
        .containsExactly("laptop", "production", "pipeline");
    json(run(owner, "key", "adopt", production.asText(), "-p", "farm"));
    json(run(owner, "token", "adopt", token.asText(), "-p", "farm"));
    var removal = run(owner, "project", "admin", "remove", "farm", adminKey);

    assertThat(removal.err())
        .contains("laptop", "adopt", "may have read secrets")
        .doesNotContain("production", "pipeline");
    assertThat(json(run(owner, "key", "list", "-p", "farm")).findValuesAsText("state"))
        .containsExactly("revoked", "usable");
    assertThat(json(run(owner, "token", "list", "-p", "farm")).findValuesAsText("state"))
        .containsExactly("active");
  }

  @Test
  void aRemovalNamesWhoLosesAccessAndWhoStays() throws IOException {
    var owner = keyFile("51");
    var admin = keyFile("52");
    var colleague = keyFile("53");
    var keys =
        Stream.of("52", "53", "54", "55")
            .map(digits -> WalletKey.parse(digits.repeat(32)).publicKey().hex())
            .toList();
    var id = create(owner, "forge");
    json(run(owner, "project", "admin", "add", id, keys.get(0)));
    json(run(admin, "project", "admin", "add", id, keys.get(1)));
    json(run(colleague, "project", "accept", id));
    json(run(admin, "project", "admin", "add", id, keys.get(2)));
    json(run(colleague, "project", "admin", "add", id, keys.get(3)));

    var removal = run(owner, "project", "admin", "remove", id, keys.get(0));

    assertThat(removal.err())
        .containsPattern(
            "(?s)lose their role too.*%s.*stay unless.*%s".formatted(keys.get(2), keys.get(1)))
        .contains(keys.get(2) + " has lost its role", keys.get(1) + " came in through the key")
        .doesNotContain(keys.get(1) + " has lost", keys.get(2) + " came in");
    json(run(keyFile("55"), "project", "accept", id));
    json(run(owner, "project", "admin", "remove", id, keys.get(1), "--with-invited"));
    assertThat(json(run(owner, "project", "admin", "list", id)).findValuesAsText("role"))
        .containsExactly("owner");
  }

  private static String create(Path key, String name) throws JsonProcessingException {
    return json(run(key, "project", "create", name, "--wait=false")).at("/metadata/name").asText();
  }

  @Test
  void anAgentGoesBackShowsItsBuildAndIsDeleted() throws JsonProcessingException {
    var id = json(run(third, "project", "create", "bread", "--wait=false")).at("/metadata/name");
    var namespace = "mandala-project-" + id.textValue();
    anAgent(third, id.textValue(), namespace);

    assertThat(run(third, "agent", "build-log", "hello", "--project", "bread").err())
        .contains("agent hello has no build log");
    var back = run(third, "agent", "rollback", "hello", "--project", "bread", "--timeout", "1s");
    assertThat(back.err()).contains("rolling back to r1", "last status: waiting for the operator");
    assertThat(hello(namespace).getSpec().release()).isEqualTo("r1");
    assertThat(run(third, "agent", "rollback", "hello", "--project", "bread", "--to", "r7").err())
        .contains("there is no release r7 of agent hello; there are: r2, r1");
    // As the operator's finalizer holds it while it has pods.
    var held = hello(namespace);
    held.addFinalizer("example.test/held");
    api.client().resource(held).update();
    assertThat(
            run(third, "agent", "delete", "hello", "--project", "bread", "--timeout", "1s").err())
        .contains("deleting agent hello of project bread", "it is being deleted");
    assertThat(hello(namespace).isMarkedForDeletion()).isTrue();
    api.client()
        .resources(Agent.class)
        .inNamespace(namespace)
        .withName("hello")
        .edit(
            gone -> {
              gone.getMetadata().setFinalizers(List.of());
              return gone;
            });
    assertThat(run(third, "agent", "delete", "hello", "--project", "bread").err())
        .contains("there is no agent hello in project bread");
  }

  /** As the operator leaves it, with two releases. */
  private static void anAgent(Path key, String project, String namespace) {
    api.client().resource(TestResources.namespace(namespace)).create();
    var resource = api.client().resources(Project.class).withName(project).get();
    resource.setStatus(new ProjectStatus(1L, project, namespace, null, null, null, List.of()));
    api.client().resource(resource).updateStatus();
    var agent = new Agent();
    agent.setMetadata(new ObjectMetaBuilder().withName("hello").withNamespace(namespace).build());
    agent.setSpec(
        Serialization.unmarshal(
            "{\"source\":{\"image\":\"registry.test/hello\"}}", AgentSpec.class));
    var created = api.client().resource(agent).create();
    created.setStatus(
        Serialization.unmarshal(
            "{\"release\":\"r2\",\"releases\":[{\"id\":\"r2\",\"image\":\"i\",\"state\":\"Active\"},"
                + "{\"id\":\"r1\",\"image\":\"i\",\"state\":\"Superseded\"}]}",
            AgentStatus.class));
    api.client().resource(created).updateStatus();
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> run(key, "agent", "status", "hello", "--project", project).exitCode() == 0);
  }

  private static Agent hello(String namespace) {
    return api.client().resources(Agent.class).inNamespace(namespace).withName("hello").get();
  }

  @Test
  void whatANodeDoesNotOfferIsSaidInWords() {
    assertThat(run(mine, "project", "create", "rich", "--cpu", "64").err())
        .contains("the provider sets a project's quota");
    assertThat(run(mine, "project", "get", "nothing").err())
        .contains("there is no project nothing of your key");
    assertThat(run(mine, "project", "list", "--kubeconfig", mine.toString()).err())
        .contains("name one of them");
    assertThat(run(folder.resolve("none"), "project", "list").err())
        .contains("mandala login --remote " + url());
  }

  @Test
  void whoamiShowsThePublicKey() {
    assertThat(run(mine, "whoami").out())
        .contains(url(), WalletKey.parse("72".repeat(32)).publicKey().hex())
        .doesNotContain("72".repeat(32));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "scale shop --max 2",
        "suspend shop",
        "resume shop",
        "env list shop",
        "env set shop A=1",
        "env unset shop A"
      })
  void aCommandInAnUnknownProjectSaysSo(String words) {
    var result = run(mine, ("agent " + words + " -p demo").split(" "));

    assertThat(result.exitCode()).isOne();
    assertThat(result.err()).startsWith("mandala: there is no project demo").hasLineCount(1);
  }

  @Test
  void aDomainIsSharedWhereItCanBeAndTheListShowsItsCertificate() throws IOException {
    var key = keyFile("7e");
    var id = create(key, "standby");
    var namespace = "mandala-project-" + id;
    anAgent(key, id, namespace);
    var own = "acme:" + "a".repeat(43);
    var other = "acme:-" + "b".repeat(42);
    json(run(key, "domains", "add", "shop.test", "-p", id));
    reportDomain(namespace, "");
    assertThat(run(key, "domains", "share", "shop.test", "-p", id, "--with", other).err())
        .contains("cannot share", "cert-manager");

    reportDomain(
        namespace,
        ", certificate: {secret: tls, expiresAt: '2020-01-01T00:00:00Z'}, sharing: {account: '%s'}"
            .formatted(own));
    assertThat(run(key, "domains", "share", "shop.test", "-p", id, "--with", own).err())
        .contains("own account");
    assertThat(run(key, "domains", "share", "shop.test", "-p", id, "--with", "b.example").err())
        .contains("not an account");
    assertThat(run(key, "domains", "share", "none.test", "-p", id, "--with", other).err())
        .contains("has no domain");
    assertThat(hello(namespace).getSpec().sharedDomains()).isEmpty();

    json(run(key, "domains", "share", "shop.test", "-p", id, "--with", other));
    assertThat(hello(namespace).getSpec().sharedDomains()).isEqualTo(Map.of("shop.test", other));
    var listed = json(run(key, "domains", "list", "-p", id)).get(0);
    assertThat(listed.at("/certificate/valid").asText()).isEqualTo("false");
    assertThat(listed.at("/sharing/account").asText()).isEqualTo(own);
    assertThat(listed.at("/sharing/message").asText()).contains("not in effect");

    for (var end : List.of("unshare", "remove")) {
      json(run(key, "domains", "share", "shop.test", "-p", id, "--with", other));
      json(run(key, "domains", end, "shop.test", "-p", id));
      assertThat(hello(namespace).getSpec().sharedDomains()).isEmpty();
    }
  }

  private static void reportDomain(String namespace, String more) {
    var agent = hello(namespace);
    agent.setStatus(
        Serialization.unmarshal(
            "domains: [{host: shop.test, state: Verified%s}]".formatted(more), AgentStatus.class));
    api.client().resource(agent).updateStatus();
  }

  @Test
  void aDomainIsAddedOnceItsRecordExists() throws IOException {
    var key = keyFile("75");
    var id =
        json(run(key, "project", "create", "wine", "--wait=false")).at("/metadata/name").asText();
    assertThat(run(key, "domains", "add", "wine.test", "-p", id).err())
        .contains("mandala_project.wine.test");
    assertThat(run(key, "domains", "add", "wine.test", "-p", id, "--agent", "a").err())
        .contains("has no agent");

    dns.txt("mandala_project.wine.test", DomainProof.ofFrontend(id).recordValue());
    json(run(key, "domains", "add", "wine.test", "-p", id, "--frontend"));
    assertThat(json(run(key, "domains", "list", "-p", id)).findValuesAsText("leadsTo"))
        .containsExactly("Frontend");

    json(run(key, "domains", "remove", "wine.test", "-p", id));
    assertThat(json(run(key, "domains", "list", "-p", id))).isEmpty();
  }

  private static String url() {
    return "http://127.0.0.1:" + node.port();
  }

  private static Path keyFile(String digits) throws IOException {
    var file = folder.resolve("key-" + digits);
    Files.writeString(file, digits.repeat(32) + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private static Result run(Path key, String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--remote", url(), "--key-file", key.toString(), "--output", "json"));
    var out = new StringWriter();
    var err = new StringWriter();
    var line = Main.commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return new Result(line.execute(all.toArray(String[]::new)), out.toString(), err.toString());
  }

  private static JsonNode json(Result result) throws JsonProcessingException {
    assertThat(result.exitCode()).as(result.err()).isZero();
    return new ObjectMapper().readTree(result.out());
  }
}
