package network.mandala.cli.network;

import static network.mandala.p2p.testing.Hosts.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.directory.Sightings;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.ProviderOffering;
import network.mandala.network.worker.Worker;
import network.mandala.network.worker.WorkerSettings;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.testing.Hosts;
import network.mandala.p2p.testing.Lan;

/** Workers in this process on the real {@code p2p}. All dial the first one. */
public final class TestNetwork implements AutoCloseable {
  private final Hosts hosts;
  private final List<LocalPeer> peers = new ArrayList<>();
  private final List<Worker> workers = new ArrayList<>();
  private final List<Acknowledgment> acknowledgments = new CopyOnWriteArrayList<>();

  public TestNetwork(Path folder) throws IOException {
    hosts = new Hosts(folder);
  }

  /** A provider whose model nobody asks for. */
  public PeerId add(ProviderOffering offering) throws IOException {
    return add(
        offering,
        new EchoExecutor("unused", new Quote(1, Terms.POSTPAID), EchoExecutor.Conduct.HONEST));
  }

  /** Returns once the first peer has its announcement. */
  PeerId add(ProviderOffering offering, JobExecutor executor) throws IOException {
    return start(
        peers.isEmpty() ? hosts.aHost() : hosts.aHost().dialing(address()), offering, executor);
  }

  PeerId addWithMdns(Lan.Machine machine, ProviderOffering offering) throws IOException {
    return start(
        hosts.aHost().withMdnsOn(machine),
        offering,
        new EchoExecutor("unused", new Quote(1, Terms.POSTPAID), EchoExecutor.Conduct.HONEST));
  }

  private PeerId start(Hosts.Builder host, ProviderOffering offering, JobExecutor executor)
      throws IOException {
    var peer =
        LocalPeer.join(host.start(), KeyFile.load(host.settings().keyFile()), Clock.systemUTC());
    peers.add(peer);
    workers.add(
        Worker.start(
            peer,
            executor,
            new WorkerSettings(
                offering.name(),
                "test",
                Timeouts.STANDARD,
                () -> Optional.of(offering),
                acknowledgments::add)));
    eventually()
        .until(
            () ->
                peers.getFirst().directory().providers().stream()
                    .anyMatch(it -> it.author().equals(peer.id())));
    return peer.id();
  }

  /** Of the first peer. */
  public String address() {
    return peers.getFirst().host().addresses().getFirst();
  }

  /** The first peer's address with its ID. */
  public String addressWithId() {
    return address() + "/p2p/" + peers.getFirst().id();
  }

  /** Lets the first peer remember that it has seen a provider long before. */
  public void backdate(PeerId provider, Duration age) {
    long seconds = Instant.now().minus(age).getEpochSecond();
    peers
        .getFirst()
        .directory()
        .sightings()
        .addAll(Map.of(provider, new Sightings.Span(seconds, seconds)));
  }

  /** Those that the providers have received. */
  List<Acknowledgment> acknowledgments() {
    return List.copyOf(acknowledgments);
  }

  @Override
  public void close() {
    workers.forEach(Worker::close);
    hosts.close();
  }
}
