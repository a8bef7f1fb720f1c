package network.mandala.mesh.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.identity.Sha256;
import network.mandala.mesh.message.Issued;
import network.mandala.mesh.message.Message;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.FileModes;

/**
 * Keeps the files of this machine's Plans in {@code APP.json}, and those of other machines' Plans
 * in {@code copies/DIGEST}. Only one thread may call {@link #attach} and {@link #retain}.
 */
public final class FileStore {
  private static final int MAX_ENCODED_BYTES = 1_000_000;

  private final Path folder;
  private final Path copies;
  private final Map<String, Seen> own = new HashMap<>();

  /** Replaced files stay here, because an old revision restarts with them during an update. */
  private final Map<String, byte[]> byDigest = new ConcurrentHashMap<>();

  private Set<String> retained;

  private record Version(FileTime modified, long bytes, Object fileKey) {}

  private record Seen(Version version, String digest) {}

  public FileStore(Path folder) {
    this.folder = folder;
    this.copies = folder.resolve("copies");
  }

  /** Saving the same files again keeps their digest, so that nothing restarts. */
  public void save(String app, AppFiles files) throws IOException {
    if (files.paths().isEmpty()) {
      Files.deleteIfExists(fileOf(app));
    } else if (!holds(app, files)) {
      replace(fileOf(app), files.encode(UUID.randomUUID().toString()));
    }
  }

  private boolean holds(String app, AppFiles files) {
    try {
      return AppFiles.parse(read(fileOf(app))).hasSameContents(files);
    } catch (IOException | Failure _) {
      return false;
    }
  }

  /** Returns what {@link #restore} takes, which is empty for an app without files. */
  public byte[] backUp(String app) throws IOException {
    return Files.exists(fileOf(app)) ? read(fileOf(app)) : new byte[0];
  }

  public void restore(String app, byte[] backup) throws IOException {
    if (backup.length == 0) {
      Files.deleteIfExists(fileOf(app));
    } else {
      replace(fileOf(app), backup);
    }
  }

  /** Gives each of this machine's Plans the digest of its app's files. */
  public List<Issued> attach(List<Issued> messages) {
    own.keySet().retainAll(messages.stream().map(it -> it.message().appName()).toList());
    return messages.stream()
        .map(
            it ->
                it.message() instanceof Message.Plan plan
                    ? new Issued(plan, it.at(), loadIfChanged(plan.appName()))
                    : it)
        .toList();
  }

  private String loadIfChanged(String app) {
    try {
      var file = Files.readAttributes(fileOf(app), BasicFileAttributes.class);
      var version = new Version(file.lastModifiedTime(), file.size(), file.fileKey());
      if (!own.containsKey(app) || !own.get(app).version().equals(version)) {
        own.put(app, new Seen(version, remember(read(fileOf(app)))));
      }
      return own.get(app).digest();
    } catch (NoSuchFileException _) {
      own.remove(app);
      return "";
    } catch (IOException _) {
      // An unreadable file counts as damaged, so that the app does not start without its files.
      return remember(new byte[0]);
    }
  }

  private String remember(byte[] encoded) {
    var digest = digestOf(encoded);
    byDigest.put(digest, encoded);
    return digest;
  }

  public boolean lacks(String digest) {
    return !digest.isEmpty()
        && !byDigest.containsKey(digest)
        && !Files.exists(copies.resolve(digest));
  }

  public Optional<AppFiles> find(String digest) {
    return digest.isEmpty() ? Optional.of(AppFiles.NONE) : findEncoded(digest).map(AppFiles::parse);
  }

  public Optional<byte[]> findEncoded(String digest) {
    var known = Optional.ofNullable(byDigest.get(digest));
    try {
      return known.isPresent()
          ? known
          : Optional.of(read(copies.resolve(digest))).filter(it -> digestOf(it).equals(digest));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Returns false, and saves nothing, if the bytes have another digest. */
  public boolean saveCopy(String digest, byte[] encoded) throws IOException {
    boolean matches = digestOf(encoded).equals(digest);
    if (matches) {
      replace(copies.resolve(digest), encoded);
    }
    return matches;
  }

  /** Deletes the copies, and forgets the replaced files, whose digests are not among these. */
  public void retain(Set<String> inUse) {
    var digests = new HashSet<>(inUse);
    own.values().forEach(seen -> digests.add(seen.digest()));
    byDigest.keySet().retainAll(digests);
    if (digests.equals(retained)) {
      return;
    }
    retained = digests;
    try (var listing = Files.newDirectoryStream(copies, "[!.]*")) {
      for (var copy : listing) {
        if (!digests.contains(copy.getFileName().toString())) {
          Files.delete(copy);
        }
      }
    } catch (IOException _) {
      // Most machines have no copies. The others try again at the next change.
    }
  }

  private Path fileOf(String app) {
    return folder.resolve(app + ".json");
  }

  private static String digestOf(byte[] encoded) {
    return HexFormat.of().formatHex(Sha256.of(encoded));
  }

  private static byte[] read(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return in.readNBytes(MAX_ENCODED_BYTES);
    }
  }

  private static void replace(Path file, byte[] content) throws IOException {
    FileModes.createPrivateFolders(file.getParent());
    var written = Files.createTempFile(file.getParent(), ".", null);
    try {
      Files.move(Files.write(written, content), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(written);
    }
  }
}
