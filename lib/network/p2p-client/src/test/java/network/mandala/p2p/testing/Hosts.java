package network.mandala.p2p.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.p2p.Host;
import network.mandala.p2p.HostSettings;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.P2pProcess;
import network.mandala.p2p.P2pProgram;
import org.awaitility.core.ConditionFactory;

/** Starts hosts on the real program, and stops them all. */
public final class Hosts implements AutoCloseable {
  public static final Duration PATIENCE = Duration.ofSeconds(90);

  private final Path folder;
  private final Path program;
  private final List<Host> started = new CopyOnWriteArrayList<>();

  /**
   * @param folder for the keys
   */
  public Hosts(Path folder) throws IOException {
    this.folder = folder;
    this.program = P2pProgram.find();
  }

  public static ConditionFactory eventually() {
    return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20));
  }

  /** A host with a new key, on loopback. */
  public Builder aHost() {
    return new Builder();
  }

  @Override
  public void close() {
    started.forEach(Host::close);
  }

  /** The settings of one host. Starting it again gives the same key. */
  public final class Builder {
    private final Path keyFile = folder.resolve(UUID.randomUUID() + ".json");
    private Path launcher = program;
    private List<String> listen = List.of("/ip4/127.0.0.1/tcp/0");
    private List<String> announce = List.of();
    private List<String> bootstrap = List.of();
    private boolean mdns;
    private boolean acceptsInbound = true;
    private int maxPeers = 50;

    private Builder() {}

    public Builder listening(String... addresses) {
      listen = List.of(addresses);
      return this;
    }

    public Builder announcing(String... addresses) {
      announce = List.of(addresses);
      return this;
    }

    public Builder dialing(String... addresses) {
      bootstrap = List.of(addresses);
      return this;
    }

    public Builder dialing(Host other) {
      return dialing(other.addresses().getFirst());
    }

    public Builder withMaxPeers(int limit) {
      maxPeers = limit;
      return this;
    }

    public Builder refusingInbound() {
      acceptsInbound = false;
      return this;
    }

    public Builder on(Lan.Machine machine) throws IOException {
      launcher = machine.launcher(program, folder);
      return listening("/ip4/" + machine.address() + "/tcp/0");
    }

    /** Only there, so that no test sends to the real network. */
    public Builder withMdnsOn(Lan.Machine machine) throws IOException {
      mdns = true;
      return on(machine);
    }

    public HostSettings settings() {
      try {
        KeyFile.loadOrCreate(keyFile);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return new HostSettings(
          launcher,
          keyFile,
          listen,
          announce,
          bootstrap,
          mdns,
          acceptsInbound,
          maxPeers,
          Duration.ofSeconds(30),
          Duration.ofSeconds(1));
    }

    public Host start() throws IOException {
      var host = P2pProcess.start(settings());
      started.add(host);
      return host;
    }
  }
}
