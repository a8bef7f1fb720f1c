package network.mandala.p2p;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * How a {@link Host} is started.
 *
 * @param program the {@code p2p} binary
 * @param keyFile an existing {@link KeyFile}
 * @param listen multiaddrs; port 0 takes a free one
 * @param announce multiaddrs that others are told instead of those it listens on; may be empty
 * @param bootstrap multiaddrs, with or without {@code /p2p/}; redialed while they are not connected
 * @param maxPeers inbound and outbound together
 */
public record HostSettings(
    Path program,
    Path keyFile,
    List<String> listen,
    List<String> announce,
    List<String> bootstrap,
    boolean mdns,
    boolean acceptsInbound,
    int maxPeers,
    Duration dialTimeout,
    Duration heartbeatInterval) {

  public HostSettings {
    listen = List.copyOf(listen);
    announce = List.copyOf(announce);
    bootstrap = List.copyOf(bootstrap);
  }

  /** With the network's usual limits, and without mDNS. */
  public static HostSettings of(
      Path program, Path keyFile, List<String> listen, List<String> bootstrap) {
    return new HostSettings(
        program,
        keyFile,
        listen,
        List.of(),
        bootstrap,
        false,
        true,
        50,
        Duration.ofSeconds(30),
        Duration.ofSeconds(1));
  }
}
