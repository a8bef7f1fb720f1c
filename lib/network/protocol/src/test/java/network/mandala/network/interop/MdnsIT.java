package network.mandala.network.interop;

import static network.mandala.network.message.MessageType.ANNOUNCE;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.mandala.network.interop.JsPeer.Discovery;
import network.mandala.network.message.Announce;
import network.mandala.network.testing.Bodies;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.testing.Hosts;
import network.mandala.p2p.testing.Lan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Peers that are told no address, each in a network namespace of its own. */
class MdnsIT {
  @TempDir Path folder;

  @Test
  void aThirdPeerJoinsByMdnsAlone() throws IOException {
    try (var lan = new Lan();
        var hosts = new Hosts(folder);
        var first = Provider.start("first", hosts.aHost().withMdnsOn(lan.addMachine()));
        var second =
            Provider.start(
                "second", hosts.aHost().withMdnsOn(lan.addMachine()).dialing(first.address()));
        var third = Provider.start("third", hosts.aHost().withMdnsOn(lan.addMachine()))) {

      awaitAnnouncements(third, first.id(), second.id());
      awaitAnnouncements(first, third.id());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"DIALS", "ANSWERS"})
  void aPeerOnJsLibp2pJoinsByMdnsAlone(Discovery discovery) throws IOException {
    try (var lan = new Lan();
        var hosts = new Hosts(folder);
        var ours = Provider.start("ours", hosts.aHost().withMdnsOn(lan.addMachine()))) {
      var machine = lan.addMachine();

      try (var js = new JsPeer(machine.prefix(), machine.address(), discovery)) {
        js.awaitMessage(ANNOUNCE, ours.id(), _ -> true);
        js.awaitMesh(ours.id());
        js.publish(ANNOUNCE, Bodies.announce(js.id()));

        awaitAnnouncements(ours, js.id());
      }
    }
  }

  private static void awaitAnnouncements(Provider provider, PeerId... authors) {
    eventually()
        .untilAsserted(
            () ->
                assertThat(provider.peer().directory().peers())
                    .extracting(Announce::author)
                    .contains(authors));
  }
}
