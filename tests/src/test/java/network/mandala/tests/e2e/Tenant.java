package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.bridge.testing.RawClient;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.crds.project.Project;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;

/** A customer with a project, and with either only a key or only the tenant's role. */
record Tenant(Way way, String project, List<String> options) implements AutoCloseable {
  static final String BRIDGE =
      System.getenv().getOrDefault("MANDALA_NODE", "http://localhost:7777");

  enum Way {
    KEY,
    ROLE
  }

  static Tenant create(Way way) throws IOException {
    if (way == Way.ROLE) {
      var name = "t-role-" + random(3);
      mandala("project", "create", name).ok();
      return withRole(name, "edit");
    }
    var options = keyOptions(random(32));
    return new Tenant(
        way,
        Json.PLAIN
            .readTree(
                mandala(
                        "project",
                        "create",
                        "mine",
                        "-o",
                        "json",
                        options.getFirst(),
                        options.getLast())
                    .ok())
            .at("/metadata/name")
            .asText(),
        options);
  }

  /** With a key. The local cluster takes signed payments only for such a project. */
  static Tenant onTestnet() throws IOException {
    var key = random(32);
    var client = new RawClient(WalletKey.parse(key), BRIDGE).shakeHands();
    client.send(client.post("/api/v1/register", "{}"));
    var project = SignedProjects.create(client, "{\"name\":\"mine\",\"network\":\"testnet\"}");

    return new Tenant(Way.KEY, project, keyOptions(key));
  }

  static Tenant withRole(String project, String role) {
    return new Tenant(
        Way.ROLE, project, List.of("--kubeconfig=" + RoleKubeconfig.of(project, role)));
  }

  Tenant viewer() throws IOException {
    if (way == Way.ROLE) {
      return withRole(project, "view");
    }
    var key = random(32);
    mandala(
            "project",
            "admin",
            "add",
            project,
            WalletKey.parse(key).publicKey().hex(),
            "--role=viewer",
            options.getFirst(),
            options.getLast())
        .ok();
    return new Tenant(way, project, keyOptions(key));
  }

  /** The first argument is split at spaces. */
  CommandLine.Result run(String words, Object... more) {
    return mandala(arguments(words, more));
  }

  /** For commands that use the standard streams themselves. */
  CommandLine.Result process(String words, Object... more) {
    return CommandLine.mandalaProcess(arguments(words, more));
  }

  /** For commands that do not end. */
  Process start(Path output, String words) throws IOException {
    return new ProcessBuilder(
            Stream.concat(
                    Stream.of(CommandLine.CHECKOUT.resolve("mandala").toString()),
                    Stream.of(arguments(words)))
                .toList())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  void awaitWelcomeCredit() {
    TestCluster.await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(CallAccount.of(this).satoshis()).isPositive());
  }

  Target open() {
    return picocli.CommandLine.populateCommand(new TargetOption(), options.toArray(String[]::new))
        .open();
  }

  @Override
  public void close() {
    TestCluster.client().resources(Project.class).withName(project).delete();
  }

  private String[] arguments(String words, Object... more) {
    var all = new ArrayList<>(List.of(words.split(" ")));
    Stream.of(more).map(Object::toString).forEach(all::add);
    all.addAll(
        all.contains("--") ? all.indexOf("--") : all.size(),
        Stream.concat(options.stream(), Stream.of("--project=" + project)).toList());
    return all.toArray(String[]::new);
  }

  private static List<String> keyOptions(String key) throws IOException {
    var file = Files.writeString(Files.createTempFile("tenant", ".key"), key);
    file.toFile().deleteOnExit();
    return List.of("--remote=" + BRIDGE, "--key-file=" + file);
  }

  private static String random(int length) {
    var bytes = new byte[length];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
