package network.mandala.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A folder on a disk. Its names are read once, its files when they are asked for. */
public final class FolderFiles implements SourceFiles {
  private static final long MOST_BYTES = 1 << 20;
  private static final long MOST_LOCK_FILE_BYTES = 16 << 20;
  private static final Set<String> LOCK_FILES =
      Set.of("package-lock.json", "pnpm-lock.yaml", "yarn.lock");

  /** What tools make again wherever the program is installed. */
  private static final Set<String> MADE =
      Set.of(".git", "node_modules", ".venv", "venv", "__pycache__");

  private final Path folder;
  private final NavigableSet<String> paths = new TreeSet<>();
  private final Map<String, Optional<String>> texts = new HashMap<>();

  private FolderFiles(Path folder) {
    this.folder = folder;
  }

  /**
   * @throws IOException when a folder in it cannot be read
   */
  public static SourceFiles in(Path folder) throws IOException {
    var files = new FolderFiles(folder.toRealPath());
    files.readNames();
    return files;
  }

  private void readNames() throws IOException {
    int start = folder.toString().length() + (folder.getParent() == null ? 0 : 1);
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            return !path.equals(folder) && MADE.contains(path.getFileName().toString())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
            paths.add(path.toString().substring(start).replace('\\', '/'));
            return FileVisitResult.CONTINUE;
          }
        });
  }

  @Override
  public NavigableSet<String> paths() {
    return Collections.unmodifiableNavigableSet(paths);
  }

  @Override
  public Optional<String> text(String path) {
    return texts.computeIfAbsent(path, this::read);
  }

  private Optional<String> read(String path) {
    try {
      Path file = folder.resolve(path).normalize();
      if (!Files.isRegularFile(file)
          || !file.toRealPath().startsWith(folder)
          || Files.size(file) > limitBytes(file)) {
        return Optional.empty();
      }
      return decode(Files.readAllBytes(file));
    } catch (InvalidPathException noPath) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + path, e);
    }
  }

  private static long limitBytes(Path file) {
    return LOCK_FILES.contains(file.getFileName().toString()) ? MOST_LOCK_FILE_BYTES : MOST_BYTES;
  }

  /** Editors of Windows save UTF-16 and put a mark at the beginning. */
  public static Optional<String> decode(byte[] bytes) {
    Charset charset = StandardCharsets.UTF_8;
    if (bytes.length >= 2) {
      int mark = (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
      if (mark == 0xfffe || mark == 0xfeff) {
        charset = StandardCharsets.UTF_16;
      }
    }
    String text;
    try {
      text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException notOfThatKind) {
      text = new String(bytes, StandardCharsets.ISO_8859_1);
    }
    if (text.indexOf('\0') >= 0) {
      return Optional.empty();
    }
    text = text.startsWith("\ufeff") ? text.substring(1) : text;
    return Optional.of(text.replace("\r\n", "\n").replace('\r', '\n'));
  }
}
