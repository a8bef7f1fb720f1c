package network.mandala.network.interop;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.message.Message;
import network.mandala.network.message.ProviderOffering;
import network.mandala.network.testing.Bodies;
import network.mandala.network.worker.Worker;
import network.mandala.network.worker.WorkerSettings;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.testing.Hosts;

/**
 * A worker on the real program.
 *
 * @param heard the valid gossip, also its own
 */
record Provider(LocalPeer peer, Worker worker, List<Message> heard) implements AutoCloseable {

  static final Timeouts TIMEOUTS = new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(90));

  static LocalPeer join(Hosts.Builder host) throws IOException {
    return LocalPeer.join(host.start(), KeyFile.load(host.settings().keyFile()), Clock.systemUTC());
  }

  static Provider start(String name, Hosts.Builder host) throws IOException {
    var peer = join(host);
    var heard = new CopyOnWriteArrayList<Message>();
    peer.gossip().addListener(heard::add);
    var models = List.of(new ProviderOffering.Model(UppercaseExecutor.MODEL, 1, 2, 3));
    var offering =
        new ProviderOffering(
            name,
            Bodies.REGION,
            null,
            null,
            models,
            List.of("T4"),
            null,
            ProviderOffering.FreeCapacity.ofJobs(10));

    var settings =
        new WorkerSettings(name, "9.9.9", TIMEOUTS, () -> Optional.of(offering), _ -> {});
    return new Provider(peer, Worker.start(peer, new UppercaseExecutor(), settings), heard);
  }

  PeerId id() {
    return peer.id();
  }

  String address() {
    return peer.host().addresses().getFirst();
  }

  @Override
  public void close() {
    worker.close();
  }
}
