package network.mandala.mesh.fabric;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.mesh.agent.Load;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.InvalidMessage;
import network.mandala.mesh.message.Issued;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.Verdict;
import network.mandala.terminal.Failure;

/**
 * The last announcement of each trusted machine. Its endpoints expire. Its Plans stay, also on
 * disk, so that apps outlast their author and a restart admits no earlier Plan. Thread-safe.
 */
final class Machines {
  static final Duration EXPIRY = Duration.ofSeconds(10);
  static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(30);
  private static final int MAX_COMPLAINTS = 100;

  private final Set<PeerId> trusted;
  private final Path folder;
  private final InstantSource clock;
  private final Log log;
  private final Map<PeerId, Announcement> last = new HashMap<>();
  private final Map<PeerId, Instant> heardAt = new HashMap<>();
  private final Map<PeerId, String> complaints = new HashMap<>();

  Machines(Set<PeerId> trusted, Path folder, InstantSource clock, Log log) throws IOException {
    this.trusted = Set.copyOf(trusted);
    this.folder = Files.createDirectories(folder);
    this.clock = clock;
    this.log = log;
    for (var peer : trusted) {
      if (Files.exists(file(peer))) {
        try {
          last.put(peer, Announcement.parse(Files.readAllBytes(file(peer))));
        } catch (InvalidMessage e) {
          log.warn("Ignoring %s: %s", file(peer), e.getMessage());
        }
      }
    }
  }

  /**
   * Never rejects: whoever forwarded it may trust other machines than this one does.
   *
   * @param author whose signature gossipsub has verified
   */
  synchronized Verdict receive(PeerId author, byte[] data) {
    if (!trusted.contains(author)) {
      return ignore(author, "no -trust-peer names it");
    }
    Announcement heard;
    try {
      heard = Announcement.parse(data);
    } catch (InvalidMessage e) {
      return ignore(author, "its announcement is invalid: " + e.getMessage());
    }
    var now = clock.instant();
    var before = last.get(author);
    if (before != null && !heard.sentAt().isAfter(before.sentAt())) {
      return Verdict.IGNORE;
    }
    if (Duration.between(heard.sentAt(), now).abs().compareTo(MAX_CLOCK_DIFFERENCE) > 0) {
      return ignore(author, "its time is more than 30 s from ours. Set both clocks");
    }
    if (heard.messages().stream().anyMatch(it -> it.at().isAfter(now.plus(MAX_CLOCK_DIFFERENCE)))) {
      return ignore(author, "it has issued a message in the future");
    }
    if (before == null || !before.messages().equals(heard.messages())) {
      store(author, data);
    }
    last.put(author, heard);
    complaints.remove(author);
    boolean hasJoined = heardAt.put(author, now) == null;
    if (hasJoined) {
      log.info("The machine %s at %s has joined", author, heard.address().getHostAddress());
    }
    warnOfChanges(author, hasJoined ? null : before, heard);
    return Verdict.ACCEPT;
  }

  /**
   * @param before null if the machine has just joined
   */
  private void warnOfChanges(PeerId author, Announcement before, Announcement heard) {
    if (heard.kind() == Peer.Kind.OLDER && (before == null || before.kind() != heard.kind())) {
      log.warn("The machine %s %s", author, Peer.OLDER_IN_WORDS);
    }
    for (var app : heard.failing()) {
      if (before == null || !before.failing().contains(app)) {
        log.warn(
            "%s: an instance failed on the machine %s, whose output says why. If it was part of an"
                + " update, that machine still serves the earlier version with its old files",
            app, author);
      }
    }
  }

  List<Peer> peers() {
    return alive().entrySet().stream()
        .map(it -> new Peer(it.getKey().text(), it.getValue().kind()))
        .sorted(Comparator.comparing(Peer::id))
        .toList();
  }

  /** Those that were heard lately. */
  synchronized Map<PeerId, Announcement> alive() {
    var alive = new HashMap<PeerId, Announcement>();
    for (var peer : List.copyOf(heardAt.keySet())) {
      if (clock.instant().isAfter(heardAt.get(peer).plus(EXPIRY))) {
        heardAt.remove(peer);
        log.warn("The machine %s is silent: dropping its endpoints", peer);
      } else {
        alive.put(peer, last.get(peer));
      }
    }
    return alive;
  }

  /** The result is absent if a machine takes a share of the app without announcing its load. */
  Optional<List<Load>> findLoads(String app) {
    var sharing = alive().values().stream().filter(it -> it.instances().containsKey(app)).toList();
    return sharing.stream().allMatch(it -> it.loads().containsKey(app))
        ? Optional.of(sharing.stream().map(it -> it.loads().get(app)).toList())
        : Optional.empty();
  }

  synchronized List<Issued> messages() {
    return last.values().stream().flatMap(it -> it.messages().stream()).toList();
  }

  private Verdict ignore(PeerId author, String reason) {
    boolean hasRoom = complaints.size() < MAX_COMPLAINTS || trusted.contains(author);
    if (hasRoom && !reason.equals(complaints.put(author, reason))) {
      log.warn("Ignoring the machine %s: %s", author, reason);
    }
    return Verdict.IGNORE;
  }

  private void store(PeerId author, byte[] data) {
    try {
      var written = Files.write(folder.resolve(".new"), data);
      Files.move(written, file(author), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      log.warn("Cannot keep the Plans of %s in %s: %s", author, folder, Failure.words(e));
    }
  }

  private Path file(PeerId peer) {
    return folder.resolve(peer + ".json");
  }
}
