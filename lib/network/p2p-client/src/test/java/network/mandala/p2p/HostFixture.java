package network.mandala.p2p;

import static network.mandala.p2p.testing.Hosts.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.p2p.testing.Hosts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** What the tests of the real program share. */
abstract class HostFixture {
  static final String TOPIC = "news/1.0";
  static final String ECHO = "/echo/1.0.0";

  @TempDir Path folder;
  Hosts hosts;

  @BeforeEach
  void findProgram() throws IOException {
    hosts = new Hosts(folder);
  }

  @AfterEach
  void stopHosts() {
    hosts.close();
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Subscribes, and accepts everything. */
  static List<String> heardBy(Host host) {
    var heard = new CopyOnWriteArrayList<String>();
    host.subscribe(
        TOPIC,
        message -> {
          heard.add(text(message.data()));
          return Verdict.ACCEPT;
        });
    return heard;
  }

  static List<HostEvent> eventsOf(Host host) {
    var events = new CopyOnWriteArrayList<HostEvent>();
    host.onEvent(events::add);
    return events;
  }

  static List<PeerId> peersOf(Host host) {
    return host.peers().stream().map(Peer::id).toList();
  }

  static void awaitJoined(Host host, Host other) {
    eventually()
        .until(
            () ->
                host.peers().stream()
                    .anyMatch(
                        peer -> peer.id().equals(other.id()) && peer.topics().contains(TOPIC)));
  }
}
