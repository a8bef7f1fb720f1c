package network.mandala.cli.payment;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.BridgeProcess;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.config.BridgeSecrets;
import network.mandala.bridge.session.SessionKeys;
import network.mandala.cli.CommandRun;
import network.mandala.cli.TestLedgerSecret;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.TestResources;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.kubernetes.tenant.ProjectCopy;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.database.DatabaseSettings;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.LedgerProject;

/** A real bridge with its own ledger, and the command line of its provider and its tenants. */
public final class Provider implements AutoCloseable {
  private final ApiServer api;
  private final Path folder;
  private final DatabaseSettings database;
  private final Ledger ledger;
  private final String namespace = "provider-" + UUID.randomUUID();
  private BridgeProcess bridge;

  public Provider(ApiServer api, DatabaseSettings database, Path folder) {
    this.api = api;
    this.folder = folder;
    this.database = database;
    ledger = Ledger.open(database);
    createNamespace(namespace);
    api.client().resource(TestLedgerSecret.of(namespace, database)).create();
  }

  /** With these lines of configuration. */
  public void startBridge(String yaml) throws IOException {
    var file =
        Files.writeString(
            folder.resolve("bridge.yaml"),
            "http: {host: 127.0.0.1, port: 0, drain: 0s}\nhealth: {port: 0}\ndomain: node.test\nproject: {mostFree: 0, readyTimeout: 0s}\n"
                + yaml);
    bridge =
        new BridgeProcess(
            BridgeConfig.load(file, Map.of()),
            new BridgeSecrets(
                WalletKey.parse("11".repeat(32)),
                List.of(),
                SessionKeys.parse("ab".repeat(32)),
                database),
            new KubernetesClientBuilder().withConfig(api.config()).build(),
            Clock.systemUTC());
    bridge.start();
  }

  void stopBridge() {
    bridge.close();
  }

  public String url() {
    return "http://127.0.0.1:" + bridge.port();
  }

  public Ledger ledger() {
    return ledger;
  }

  public long balance(String projectId) {
    return ledger.accounts().balance(projectId).value();
  }

  /** Creates a project with a key, does the operator's part, and returns its ID. */
  public String createProject(String key, String name) throws IOException {
    var id =
        json(asKey(key, "project create --wait=false -o json " + name))
            .at("/metadata/name")
            .asText();
    var own = "mandala-project-" + id;
    ledger
        .projects()
        .register(new LedgerProject(id, id, own, name, Network.MAIN, List.of(), Contacts.NONE));
    createNamespace(own);
    api.client()
        .resource(
            TestResources.configMap(own, ProjectCopy.NAME, Map.of(ProjectCopy.BRIDGE_URL, url())))
        .create();
    return id;
  }

  /**
   * @param key two hexadecimal digits, repeated
   */
  public CommandRun asKey(String key, String words) throws IOException {
    var file = folder.resolve(key + ".key");
    if (!Files.exists(file)) {
      Files.writeString(file, key.repeat(32));
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
    return CommandRun.of("", words, "--remote", url(), "--key-file", file.toString());
  }

  public CommandRun asProvider(String words) {
    return CommandRun.of(
        "", words, "--kubeconfig", api.kubeconfig().toString(), "--namespace", namespace);
  }

  public static JsonNode json(CommandRun run) throws IOException {
    return Json.PLAIN.readTree(run.ok());
  }

  private void createNamespace(String name) {
    api.client().resource(TestResources.namespace(name)).create();
  }

  @Override
  public void close() {
    if (bridge != null) {
      bridge.close();
    }
    ledger.close();
  }
}
