package network.mandala.mesh.fabric;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import network.mandala.mesh.agent.Agents;
import network.mandala.mesh.agent.AppStatus;
import network.mandala.mesh.agent.Load;
import network.mandala.mesh.agent.Repository;
import network.mandala.mesh.agent.Share;
import network.mandala.mesh.edge.Backend;
import network.mandala.mesh.files.FileStore;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.Desired;
import network.mandala.mesh.message.Issued;
import network.mandala.mesh.message.Message;
import network.mandala.mesh.message.Messages;
import network.mandala.p2p.Host;
import network.mandala.p2p.HostEvent;
import network.mandala.p2p.HostSettings;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.P2pProcess;
import network.mandala.p2p.P2pProgram;
import network.mandala.p2p.PeerId;
import network.mandala.terminal.Failure;

/** A fabric of machines that announce themselves on one gossipsub topic. */
public final class GossipFabric implements Fabric {
  static final String TOPIC = "mandala/mesh/1.0";
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration TO_SPREAD = Duration.ofMillis(500);
  private static final int PREFETCH_PAUSE_SECONDS = 10;

  private final Host host;
  private final InetSocketAddress edge;
  private final Machines machines;
  private final BundleTransfer bundles;
  private final FileTransfer files;
  private final Log log;
  private final Set<String> undialable = ConcurrentHashMap.newKeySet();
  private final Semaphore prefetching = new Semaphore(1);
  private volatile boolean hasNewListener;
  private Announcement sent;

  /**
   * @param listen an address at which the others reach this machine
   * @param bootstrap machines to dial
   * @param folder for what the others have issued
   */
  public record Settings(
      InetSocketAddress listen,
      List<InetSocketAddress> bootstrap,
      Set<PeerId> trusted,
      Path keyFile,
      Path folder) {}

  private GossipFabric(
      Host host,
      InetSocketAddress edge,
      Machines machines,
      BundleTransfer bundles,
      FileTransfer files,
      Log log) {
    this.host = host;
    this.edge = edge;
    this.machines = machines;
    this.bundles = bundles;
    this.files = files;
    this.log = log;
    this.sent =
        new Announcement(
            Instant.EPOCH,
            edge.getAddress(),
            List.of(),
            List.of(),
            Map.of(),
            Map.of(),
            Peer.Kind.NOT_ISOLATING,
            List.of());
  }

  /** Returns once it listens. The bootstrap machines are dialed again and again. */
  public static Fabric join(
      Settings settings, int edgePort, Repository repository, FileStore store, Log log) {
    try {
      KeyFile.loadOrCreate(settings.keyFile());
      var machines = new Machines(settings.trusted(), settings.folder(), log.clock(), log);
      var host =
          P2pProcess.start(
              HostSettings.of(
                  P2pProgram.find(),
                  settings.keyFile(),
                  List.of(multiaddr(settings.listen())),
                  settings.bootstrap().stream().map(GossipFabric::multiaddr).toList()));
      var bundles = new BundleTransfer(host, repository, settings.trusted(), log);
      var files = new FileTransfer(host, store, settings.trusted(), log);
      var edge = new InetSocketAddress(settings.listen().getAddress(), edgePort);
      var fabric = new GossipFabric(host, edge, machines, bundles, files, log);
      host.onEvent(fabric::onEvent);
      bundles.serve();
      files.serve();
      host.subscribe(TOPIC, message -> machines.receive(message.author(), message.data()));
      log.info("This machine is %s, at %s", host.id(), String.join(", ", host.addresses()));
      return fabric;
    } catch (IOException e) {
      throw new Failure("cannot listen for other machines (-listen): " + Failure.words(e), e);
    }
  }

  private static String multiaddr(InetSocketAddress address) {
    var ip = address.getAddress();
    return ip == null
        ? "/dns/%s/tcp/%d".formatted(address.getHostString(), address.getPort())
        : "/%s/%s/tcp/%d"
            .formatted(
                ip instanceof Inet6Address ? "ip6" : "ip4", ip.getHostAddress(), address.getPort());
  }

  private void onEvent(HostEvent event) {
    switch (event) {
      case HostEvent.Joined _ -> hasNewListener = true;
      case HostEvent.Connected _ -> undialable.clear();
      case HostEvent.Disconnected _ -> {}
      case HostEvent.DialFailed(var address, var error) -> {
        if (undialable.add(address)) {
          log.warn("The machine at %s does not answer; trying again: %s", address, error);
        }
      }
    }
  }

  @Override
  public List<Issued> messages() {
    return machines.messages();
  }

  @Override
  public List<Backend> backends() {
    var backends = new ArrayList<Backend>();
    for (var heard : machines.alive().values()) {
      for (var endpoint : heard.endpoints()) {
        int instances = heard.instances().getOrDefault(endpoint.appName(), 1);
        backends.add(Backend.indirect(endpoint, Math.clamp(instances, 1, Agents.MAX_INSTANCES)));
      }
    }
    backends.sort(Comparator.comparing(it -> it.endpoint().nodeId()));
    return backends;
  }

  @Override
  public List<Peer> peers() {
    return machines.peers();
  }

  @Override
  public Set<InetAddress> addresses() {
    return machines.alive().values().stream()
        .map(Announcement::address)
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<List<Load>> findLoads(String app) {
    return machines.findLoads(app);
  }

  @Override
  public Share share(String name, int instances) {
    var others = new HashMap<String, Integer>();
    machines
        .alive()
        .forEach(
            (peer, heard) -> {
              if (heard.instances().containsKey(name)) {
                others.put(peer.text(), heard.instances().get(name));
              }
            });
    return Placement.share(name, instances, host.id().text(), others);
  }

  @Override
  public void announce(List<Issued> ownMessages, List<AppStatus> apps, Peer.Kind ownKind) {
    var announced = apps.stream().limit(Messages.MAX_APPS).toList();
    var instances = new TreeMap<String, Integer>();
    var loads = new TreeMap<String, Load>();
    // The others take over an app that cannot run here.
    announced.stream()
        .filter(app -> app.state() != AppStatus.State.FAILED || !app.serving().isEmpty())
        .forEach(
            app -> {
              instances.put(app.name(), app.serving().size());
              loads.put(app.name(), app.load());
            });
    var endpoints =
        announced.stream().filter(app -> !app.serving().isEmpty()).map(this::endpoint).toList();
    var next =
        new Announcement(
            sent.sentAt(),
            edge.getAddress(),
            Desired.inForce(ownMessages),
            endpoints,
            instances,
            loads,
            ownKind,
            announced.stream()
                .filter(app -> app.state() == AppStatus.State.FAILED && !app.serving().isEmpty())
                .map(AppStatus::name)
                .toList());
    var now = log.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    if (hasNewListener
        || !next.equals(sent)
        || Duration.between(sent.sentAt(), now).abs().compareTo(INTERVAL) >= 0) {
      hasNewListener = false;
      sent = next.at(now.isAfter(sent.sentAt()) ? now : sent.sentAt().plusMillis(1));
      host.publish(TOPIC, sent.bytes());
    }
  }

  private Message.Endpoint endpoint(AppStatus app) {
    var ip = edge.getAddress().getHostAddress();
    var url =
        "http://%s:%d/%s"
            .formatted(ip.contains(":") ? "[" + ip + "]" : ip, edge.getPort(), app.name());
    return new Message.Endpoint(app.name(), URI.create(url), host.id().text());
  }

  @Override
  public void leave() throws InterruptedException {
    if (!host.ended().isDone() && !sent.instances().isEmpty()) {
      announce(sent.messages(), List.of(), sent.kind());
      Thread.sleep(TO_SPREAD);
    }
  }

  @Override
  public void prefetchFiles(Set<String> digests) {
    var missing = digests.stream().filter(files.store()::lacks).toList();
    if (!missing.isEmpty() && prefetching.tryAcquire()) {
      Thread.startVirtualThread(() -> prefetch(missing));
    }
  }

  private void prefetch(List<String> digests) {
    try {
      digests.forEach(this::fetchFiles);
    } catch (Failure e) {
      log.warn("This machine could not take over an app: %s", e.getMessage());
    } finally {
      CompletableFuture.delayedExecutor(PREFETCH_PAUSE_SECONDS, TimeUnit.SECONDS)
          .execute(prefetching::release);
    }
  }

  @Override
  public void fetchFiles(String digest) {
    files.fetch(digest, machines.alive().keySet());
  }

  @Override
  public void fetchBundle(String digest) {
    bundles.fetch(digest, machines.alive().keySet());
  }

  @Override
  public void close() {
    host.close();
  }
}
