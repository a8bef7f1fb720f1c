package network.mandala.mesh.message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.mesh.log.Log;
import network.mandala.terminal.Failure;

/**
 * The messages in the {@code *.json} files of a folder, issued when their file was saved. A file
 * that becomes invalid or empty keeps what it said before. Not thread-safe.
 */
public final class MessageFolder {
  private static final int MAX_BYTES = 64 * 1024;

  private final Path folder;
  private final Log log;
  private final Clock clock;
  private final Map<Path, Version> seen = new HashMap<>();
  private final SortedMap<Path, List<Issued>> accepted = new TreeMap<>();
  private final Map<Path, Instant> missingSince = new HashMap<>();

  private record Version(Instant modified, long bytes, Object fileKey) {}

  public MessageFolder(Path folder, Log log, Clock clock) {
    this.folder = folder;
    this.log = log;
    this.clock = clock;
  }

  /** Reads the files that have changed. */
  public List<Issued> load() throws IOException {
    var files = new ArrayList<Path>();
    try (var listing = Files.newDirectoryStream(folder, "[!.]*.json")) {
      listing.forEach(files::add);
    }
    files.sort(null);
    for (var file : files) {
      loadIfChanged(file);
    }
    forgetAllBut(files);
    return accepted.values().stream().flatMap(List::stream).toList();
  }

  /** Editors save by renaming, so a file counts as deleted only after a second. */
  private void forgetAllBut(List<Path> files) {
    var now = clock.instant();
    files.forEach(missingSince::remove);
    for (var file : List.copyOf(seen.keySet())) {
      if (!files.contains(file)
          && now.isAfter(missingSince.computeIfAbsent(file, _ -> now).plusSeconds(1))) {
        missingSince.remove(file);
        seen.remove(file);
        accepted.remove(file);
      }
    }
  }

  private void loadIfChanged(Path file) {
    try {
      var attributes = Files.readAttributes(file, BasicFileAttributes.class);
      var modified = attributes.lastModifiedTime().toInstant();
      var version = new Version(modified, attributes.size(), attributes.fileKey());
      if (!attributes.isRegularFile() || version.equals(seen.put(file, version))) {
        return;
      }
      var messages = read(file);
      if (!messages.isEmpty()) {
        requireRoom(file, messages);
        // A time in the future would outrank every later message.
        var at = modified.isAfter(clock.instant()) ? clock.instant() : modified;
        accepted.put(
            file,
            messages.stream()
                .map(message -> new Issued(message, at.truncatedTo(ChronoUnit.MILLIS)))
                .toList());
      }
    } catch (NoSuchFileException _) {
      // It was deleted after the listing.
    } catch (InvalidMessage | IOException e) {
      log.warn("%s changes nothing until it is mended: %s", file, Failure.words(e));
    }
  }

  private static List<Message> read(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var content = in.readNBytes(MAX_BYTES + 1);
      if (content.length > MAX_BYTES) {
        throw new InvalidMessage("it is larger than 64 KiB");
      }
      return Messages.parseAll(content);
    }
  }

  private void requireRoom(Path file, List<Message> messages) {
    var others =
        accepted.entrySet().stream()
            .filter(other -> !other.getKey().equals(file))
            .flatMap(other -> other.getValue().stream().map(Issued::message));
    if (Stream.concat(others, messages.stream()).map(Message::appName).distinct().count()
        > Messages.MAX_APPS) {
      throw new InvalidMessage("the folder may name at most " + Messages.MAX_APPS + " apps");
    }
  }
}
