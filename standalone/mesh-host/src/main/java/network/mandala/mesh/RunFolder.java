package network.mandala.mesh;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.Optional;
import network.mandala.identity.Sha256;
import network.mandala.mesh.log.LogFile;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.FileModes;

/** The files of one mesh. Whoever may write here may run programs as its user. */
record RunFolder(Path path) {
  static RunFolder create(Path path) {
    var folder = new RunFolder(path);
    try {
      FileModes.createPrivateFolders(folder.messages());
      return folder;
    } catch (IOException e) {
      var reason =
          e instanceof FileSystemException it && it.getReason() != null
              ? it.getReason()
              : "it is no folder that you may write to";
      throw new Failure("cannot use the folder %s (-dir): %s".formatted(path, reason), e);
    }
  }

  Path messages() {
    return path.resolve("messages");
  }

  Path messagesOf(String app) {
    return messages().resolve(app + ".json");
  }

  Path status() {
    return path.resolve("status.json");
  }

  Path keyFile() {
    return path.resolve("machine-key.json");
  }

  Path files() {
    return path.resolve("files");
  }

  Path machines() {
    return path.resolve("machines");
  }

  LogFile requestLog() {
    return new LogFile(path.resolve("edge.log"));
  }

  /** The same at every start, so that a killed mesh leaves nothing that piles up. */
  String cgroupName() throws IOException {
    var hash =
        Sha256.running().digest(path.toRealPath().toString().getBytes(StandardCharsets.UTF_8));
    return "mandala-mesh-" + HexFormat.of().formatHex(hash, 0, 6);
  }

  /** Held until it is closed. Empty while a mesh runs here. */
  Optional<FileChannel> tryLock() throws IOException {
    var file = FileChannel.open(path.resolve("lock"), CREATE, WRITE);
    if (file.tryLock() == null) {
      file.close();
      return Optional.empty();
    }
    return Optional.of(file);
  }

  /** Readers see the old content or the new. */
  static void replace(Path file, byte[] content) throws IOException {
    var written = Files.createTempFile(file.getParent(), ".", null);
    try {
      Files.move(Files.write(written, content), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(written);
    }
  }
}
