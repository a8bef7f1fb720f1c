package network.mandala.peer;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFolder;

/** One peer's files. The kernel holds the lock, so a killed peer leaves none behind. */
record StateFolder(Path path, FileChannel lock) implements AutoCloseable {
  static final String AUTO = "auto";
  static final String KEY = "key.json";
  private static final int MAX_AUTOMATIC = 1000;

  /** As the XDG base directories say it. */
  static Path defaultBase(Map<String, String> environment) {
    var state = environment.getOrDefault("XDG_STATE_HOME", "");
    var home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return (state.startsWith("/") ? Path.of(state) : Path.of(home, ".local/state"))
        .resolve("mandala/peers");
  }

  /** The folder that a peer of this name gets if no other one runs. */
  static Path first(Path base, String nodeId) {
    return base.resolve(nodeId.equals(AUTO) ? AUTO + "-1" : nodeId);
  }

  /**
   * The folder of that name. A peer without a name takes the first free one of auto-1, auto-2, ...
   */
  static StateFolder lock(Path base, String nodeId) {
    if (!nodeId.equals(AUTO)) {
      return tryLock(base.resolve(nodeId))
          .orElseThrow(
              () ->
                  new Failure(
                      "The peer %s is already running in %s\nStop it, or choose another --node-id."
                          .formatted(nodeId, base)));
    }
    for (int number = 1; number <= MAX_AUTOMATIC; number++) {
      var folder = tryLock(base.resolve(AUTO + "-" + number));
      if (folder.isPresent()) {
        return folder.get();
      }
    }
    throw new Failure(
        "%d peers are already running in %s\nChoose a --node-id.".formatted(MAX_AUTOMATIC, base));
  }

  private static Optional<StateFolder> tryLock(Path folder) {
    try {
      ConfigFolder.make(folder);
      var channel =
          FileChannel.open(
              folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() != null) {
        return Optional.of(new StateFolder(folder, channel));
      }
      channel.close();
      return Optional.empty();
    } catch (IOException e) {
      throw new Failure(
          "The state folder %s cannot be written\nCheck its permissions, or choose another --data-dir."
              .formatted(folder),
          e);
    }
  }

  Path keyFile() {
    return path.resolve(KEY);
  }

  Path acknowledgments() {
    return path.resolve("acknowledgments.jsonl");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
