package network.mandala.benchmarks.gossip;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import network.mandala.network.LocalPeer;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.testing.Hosts;

/** Prints its address, and then for each line of input how many messages it has accepted. */
final class ValidatingPeer {
  private ValidatingPeer() {}

  static void main(String[] arguments) throws IOException {
    try (var hosts = new Hosts(Path.of(arguments[0]))) {
      var host = hosts.aHost();
      var peer =
          LocalPeer.join(host.start(), KeyFile.load(host.settings().keyFile()), Clock.systemUTC());
      IO.println(peer.host().addresses().getFirst());
      while (IO.readln() != null) {
        IO.println(peer.gossip().counts().received());
      }
    }
  }
}
