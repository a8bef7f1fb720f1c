package network.mandala.admin.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.admin.install.Installation;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.process.Checkout;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterChoice;
import network.mandala.cluster.ClusterSelection;

/** The server's files on this machine, and the script {@code server.sh} that runs its cluster. */
final class Server {
  /** The provider's own chart values. */
  static final Path VALUES = Path.of("/etc/mandala/values.yaml");

  private static final Path STATE = Path.of("/var/lib/mandala-cluster");
  static final Path CERTIFICATES = STATE.resolve("acme/acme.json");
  private static final Path SETTINGS = STATE.resolve("server.properties");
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

  ChartValues values(ServerSettings settings) {
    var defaults = home.root().resolve("cluster/server-values.yaml");
    return ChartValues.load(Stream.of(defaults, VALUES).filter(Files::exists).toList())
        .with(settings.chartValues());
  }

  Installation installation() {
    return new Installation(home, console);
  }

  /** Makes this machine a server, or brings it up to this package. */
  Cluster start(ServerSettings settings) {
    try {
      Files.createDirectories(STATE);
      Files.writeString(ACME_CA, settings.acmeCa());
      var draft = Files.writeString(STATE.resolve("server.properties.new"), settings.properties());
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
    script("setting up the service", "install");
    return findCluster().orElseThrow();
  }

  /** Empty before its first start. */
  Optional<Cluster> findCluster() {
    return ClusterSelection.of(
            home.root(), Map.of("MANDALA_STATE", STATE.toString()), new ClusterChoice.Local())
        .running();
  }

  void remove() {
    script("removing the server", "remove");
  }

  private List<String> script(String title, String verb) {
    var file = home.root().resolve("cluster/server.sh").toString();
    return new ProgramRunner(console, home.logs())
        .lines(
            Program.of(title, Path.of("/"), TIMEOUT, "bash", file, verb)
                .with("MANDALA_STATE", STATE.toString()));
  }
}
