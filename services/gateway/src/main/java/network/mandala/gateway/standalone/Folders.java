package network.mandala.gateway.standalone;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Folders whose entries survive a power failure. */
final class Folders {
  private Folders() {}

  /** Creates a child if it is missing. */
  static Path child(Path parent, String name) throws IOException {
    var child = Files.createDirectories(parent.resolve(name));
    sync(parent);
    return child;
  }

  /** Writes the folder's list of names to the disk. */
  static void sync(Path folder) throws IOException {
    try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
