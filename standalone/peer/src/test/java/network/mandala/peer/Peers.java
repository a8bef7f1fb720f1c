package network.mandala.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import network.mandala.ledger.testing.ServiceImage;
import network.mandala.model.BigramModel;
import network.mandala.network.LocalPeer;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.P2pProgram;
import network.mandala.p2p.testing.Hosts;
import network.mandala.p2p.testing.Lan;

/**
 * Starts the real launchers on this build's classes, in one folder and on a network of their own.
 */
final class Peers implements AutoCloseable {
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

  private final Path folder;
  private final Lan lan = new Lan();
  private final Hosts hosts;
  private final List<Process> started = new ArrayList<>();

  Peers(Path folder) throws IOException {
    this.folder = folder;
    this.hosts = new Hosts(folder);
    ServiceImage.root("llama");
    for (var launcher : List.of("mvp-node", "RAIS")) {
      Files.copy(
          CHECKOUT.resolve(launcher),
          folder.resolve(launcher),
          LinkOption.NOFOLLOW_LINKS,
          StandardCopyOption.COPY_ATTRIBUTES);
    }
    var mandala =
        Files.writeString(
            folder.resolve("mandala"),
            """
            #!/bin/sh
            export MANDALA_P2P='%s'
            exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \\
              '-Dmandala.home=%s' -cp '%s' network.mandala.cli.Main "$@"
            """
                .formatted(
                    P2pProgram.find(),
                    System.getProperty("java.home"),
                    CHECKOUT,
                    System.getProperty("java.class.path")));
    assertThat(mandala.toFile().setExecutable(true)).isTrue();
  }

  Lan.Machine addMachine() throws IOException {
    return lan.addMachine();
  }

  void writeModel(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    BigramModel.write(folder.resolve(name));
  }

  /**
   * @param line as it is typed in a terminal
   */
  PeerProcess start(Lan.Machine machine, String line) throws IOException {
    var command = new ArrayList<>(machine.prefix());
    command.addAll(List.of(("./" + line).split(" ", -1)));
    var log = Files.createTempFile(folder, "peer", ".log");
    var builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("MVP_NODE_"));
    builder.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
    // Other tests may fill this machine's memory.
    builder.environment().put("MVP_NODE_LOAD_SHEDDING", "false");
    started.add(builder.start());
    return new PeerProcess(started.getLast(), log, machine);
  }

  /** A peer in this process, for buying. */
  LocalPeer join(Lan.Machine machine, String... bootstrap) throws IOException {
    var host = hosts.aHost().on(machine).dialing(bootstrap);
    return LocalPeer.join(host.start(), KeyFile.load(host.settings().keyFile()), Clock.systemUTC());
  }

  @Override
  public void close() {
    started.forEach(Process::destroyForcibly);
    started.forEach(process -> process.onExit().join());
    hosts.close();
    lan.close();
  }
}
