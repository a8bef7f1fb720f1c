package network.mandala.images.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A start in an empty cluster, up to listening for peers on the loopback address. */
public final class MarketTraining implements Training {

  private static final Duration LONGEST = Duration.ofMinutes(2);

  /** For the first announcement. */
  private static final Duration AFTERWARDS = Duration.ofSeconds(2);

  private final StandInCluster cluster;
  private final Path authority;
  private final Path configuration;
  private final int port;

  /**
   * @param folder an empty one, for what the market's pod would have
   */
  public MarketTraining(Path folder) throws IOException {
    Files.createDirectories(folder);
    var server = ServerKey.create(folder);
    authority = Files.writeString(folder.resolve("ca.crt"), server.certificatePem());
    cluster = new StandInCluster(server);
    port = Waiting.freePort();
    var key = Files.writeString(folder.resolve("key"), "01".repeat(32));
    configuration =
        Files.writeString(
            folder.resolve("market.yaml"),
            """
            keyFile: %s
            listenAddress: /ip4/127.0.0.1/tcp/0
            policy: {postpaidProject: training}
            health: {port: %d}
            """
                .formatted(key, port));
  }

  @Override
  public Map<String, String> environment() {
    var environment = cluster.environment(authority);
    environment.put("MANDALA_CONFIG", configuration.toString());
    return environment;
  }

  @Override
  public void awaitEnd(Process process) throws InterruptedException {
    Waiting.await(
        "market",
        process,
        LONGEST,
        "count of peers",
        () -> Waiting.showsMetric(port, "mandala_market_peers"));
    Thread.sleep(AFTERWARDS);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
