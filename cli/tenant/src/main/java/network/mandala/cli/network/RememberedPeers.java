package network.mandala.cli.network;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.p2p.Peer;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFile;

/** The addresses at which the network was last reached. Losing them never fails a command. */
final class RememberedPeers {
  private static final int MAX_ADDRESSES = 16;
  private static final int MAX_PER_PEER = 2;
  private static final Pattern DIALABLE =
      Pattern.compile(
          "(/(ip4|ip6|dns|dns4|dns6)/[\\w.:-]{1,253}/tcp/\\d{1,5}|/dnsaddr/[\\w.-]{1,253})(/p2p/\\w{32,64})?");

  private record Content(List<String> addresses) {
    Content {
      addresses = addresses == null ? List.of() : addresses;
    }
  }

  private final ConfigFile<Content> file;

  RememberedPeers(Path folder) {
    file =
        new ConfigFile<>(
            folder.resolve("peers.json"), Content.class, new Content(null), "remove it");
  }

  List<String> load() {
    try {
      return usable(file.read().addresses.stream().filter(Objects::nonNull));
    } catch (Failure _) {
      return List.of();
    }
  }

  /**
   * @param dialed addresses that have worked; they come first, because a peer behind NAT does not
   *     know its own
   */
  void save(List<String> dialed, List<Peer> connected) {
    var told =
        connected.stream()
            .filter(peer -> peer.score() >= 0 && !peer.topics().isEmpty())
            .flatMap(
                peer ->
                    peer.addresses().stream()
                        .map(address -> address + "/p2p/" + peer.id())
                        .filter(DIALABLE.asMatchPredicate())
                        .limit(MAX_PER_PEER));
    var addresses = usable(Stream.concat(dialed.stream().limit(MAX_ADDRESSES / 2), told));
    try {
      if (!addresses.isEmpty()) {
        file.replace(new Content(addresses));
      }
    } catch (Failure _) {
      // A read-only home folder: the next command needs --bootstrap again.
    }
  }

  private static List<String> usable(Stream<String> addresses) {
    return addresses.filter(DIALABLE.asMatchPredicate()).distinct().limit(MAX_ADDRESSES).toList();
  }
}
