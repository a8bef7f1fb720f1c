package network.mandala.admin.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.admin.install.Installation;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterChoice;
import network.mandala.cluster.ClusterSelection;
import network.mandala.http.Json;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/** The server's files on this machine, and the script that changes the machine. */
final class Server {
  /** The provider's own chart values. */
  static final Path VALUES = Path.of("/etc/mandala/values.yaml");

  /** The chart value that names the AppArmor profile of builds. */
  static final String BUILD_PROFILE = "build.dockerfile.appArmorProfile";

  private static final Path ROOT = Path.of("/");
  private static final Path STATE = Path.of("/var/lib/mandala-cluster");
  static final Path CERTIFICATES = STATE.resolve("acme/acme.json");
  private static final Path SETTINGS = STATE.resolve("server.properties");
  private static final Path ANSWERS = STATE.resolve("answers.json");
  private static final Path ACME_CA = STATE.resolve("acme-ca.pem");
  private static final Path CACHE = Path.of("/var/lib/mandala-server/cache");
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private final Checkout home = new Checkout(Checkout.find().root(), CACHE);
  private final Console console;

  Server(Console console) {
    this.console = console;
    if (!"root".equals(System.getProperty("user.name"))) {
      throw new Failure("a server needs root: run this with sudo");
    }
  }

  /** Fails unless this package can run a server on this machine. Changes nothing. */
  void requireSuitable() {
    if (!home.isPackage()) {
      throw new Failure(
          "a server is installed from a package: run ./mandala package, unpack the archive that it names, and use the mandala in it");
    }
    var problems = script("checking this machine", "check");
    if (!problems.isEmpty()) {
      throw new Failure(problems.getLast().replaceFirst("^mandala: ", ""));
    }
  }

  /** Empty if this machine is no server. */
  Optional<ServerSettings> findSettings() {
    try {
      return Files.exists(SETTINGS)
          ? Optional.of(
              ServerSettings.parse(
                  Files.readString(SETTINGS),
                  Files.exists(ACME_CA) ? Files.readString(ACME_CA) : ""))
          : Optional.empty();
    } catch (IOException e) {
      throw new Failure("cannot read the server's settings: " + Failure.words(e), e);
    }
  }

  /** That of the server, or the one that a new server would get. */
  Distribution distribution() {
    try {
      return Files.exists(SETTINGS)
          ? Distribution.ofSettings(Files.readString(SETTINGS))
          : Distribution.ofMachine(ROOT);
    } catch (IOException e) {
      throw new Failure("cannot read the server's settings: " + Failure.words(e), e);
    }
  }

  /**
   * @param found what follows from the cluster, by dotted path
   */
  ChartValues values(ServerSettings settings, ChartValues answers, Map<String, Object> found) {
    var ofMachine = new HashMap<>(found);
    script("looking for AppArmor", "profile").forEach(name -> ofMachine.put(BUILD_PROFILE, name));
    return defaults(home.root(), distribution())
        .with(ofMachine)
        .under(answers)
        .with(ownValues().asMap())
        .with(settings.chartValues());
  }

  ChartValues ownValues() {
    return ChartValues.load(Stream.of(VALUES).filter(Files::exists).toList());
  }

  /** Returns what earlier runs were told about payments, currency, contact and peers. */
  ChartValues answers() {
    return ChartValues.load(Stream.of(ANSWERS).filter(Files::exists).toList());
  }

  void keep(ChartValues answers) {
    try {
      Files.createDirectories(STATE);
      var draft = Files.writeString(STATE.resolve("answers.json.new"), Json.text(answers.asMap()));
      Files.move(draft, ANSWERS, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new Failure("cannot write the server's settings: " + Failure.words(e), e);
    }
  }

  static ChartValues defaults(Path home, Distribution distribution) {
    var folder = home.resolve("cluster");
    return ChartValues.load(
        List.of(folder.resolve("server-values.yaml"), folder.resolve(distribution.values)));
  }

  Checkout home() {
    return home;
  }

  Installation installation() {
    return new Installation(home, console);
  }

  /**
   * Makes this machine a server, or brings it up to this package.
   *
   * @param arguments of the script's verb {@code install}
   */
  Cluster start(ServerSettings settings, String... arguments) {
    var properties =
        settings.properties() + distribution().property() + ServerSettings.peersProperty(answers());
    try {
      Files.createDirectories(STATE);
      Files.writeString(ACME_CA, settings.acmeCa());
      var draft = Files.writeString(STATE.resolve("server.properties.new"), properties);
      Files.move(draft, SETTINGS, StandardCopyOption.ATOMIC_MOVE);
      if (!Files.exists(VALUES)) {
        Files.createDirectories(VALUES.getParent());
        Files.createFile(
            VALUES,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(
            VALUES, "# Your chart values. Run \"mandala server up\" after a change.\n");
      }
    } catch (IOException e) {
      throw new Failure("cannot write the server's settings: " + Failure.words(e), e);
    }
    script("setting up this machine", "install", arguments);
    return findCluster().orElseThrow();
  }

  /** Empty before its first start. */
  Optional<Cluster> findCluster() {
    if (distribution() == Distribution.K3S) {
      var kubeconfig = ROOT.resolve(Distribution.K3S_KUBECONFIG);
      return Optional.of(kubeconfig)
          .filter(Files::exists)
          .map(file -> Map.of("KUBECONFIG", file.toString()))
          .flatMap(
              named ->
                  ClusterSelection.of(home.root(), named, new ClusterChoice.Unspecified())
                      .running());
    }
    return ClusterSelection.of(
            home.root(), Map.of("MANDALA_STATE", STATE.toString()), new ClusterChoice.Local())
        .running();
  }

  /** After a reboot, K3s calls pods ready that have not started again. */
  void awaitPods(String node) {
    script("looking at the pods", "await", node);
  }

  /** Returns a line for each volume, with its MiB, a tab and its name, largest first. */
  List<String> clean() {
    return script("freeing space, and measuring the volumes", "clean");
  }

  void deleteVolume(String name) {
    script("deleting the volume", "delete-volume", name);
  }

  ServerDisk disk() {
    return ServerDisk.of(STATE);
  }

  void pinImages(List<String> references) {
    script("pinning the images", "pin", references.toArray(String[]::new));
  }

  void remove() {
    script("removing the server", "remove");
  }

  private List<String> script(String title, String verb, String... arguments) {
    var file = home.root().resolve("cluster").resolve(distribution().script).toString();
    return new ProgramRunner(console, home.logs())
        .lines(
            Program.of(title, ROOT, TIMEOUT, "bash", file, verb)
                .withArguments(arguments)
                .with("MANDALA_STATE", STATE.toString()));
  }
}
