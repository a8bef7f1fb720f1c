package network.mandala.registry.artifact;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import network.mandala.registry.artifact.UniquePaths.Kind;

/**
 * A source archive in memory, for a process that all projects share. It takes only plain files and
 * folders as {@link SourceArchive#pack} writes them, in time and memory proportional to {@link
 * #MOST_BYTES}. A general tar reader has no such bound: global headers pile up, and links have to
 * be followed. Nothing is written to disk.
 */
public final class SmallSource {
  /** Of the archive, packed or not. */
  public static final int MOST_BYTES = 8 << 20;

  private static final int MOST_PATHS = 4000;
  private static final int MOST_PATH_BYTES = 255;
  private static final int BLOCK = 512;
  private static final int OWNER_MAY_EXECUTE = 0100;

  /** The only extended header that is taken: a name that is long or not ASCII. */
  private static final Pattern PAX_PATH = Pattern.compile("\\d{1,3} path=([^\\n]+)\\n");

  private record Entry(boolean folder, boolean executable, int offset, int size) {}

  private static final Entry FOLDER = new Entry(true, true, 0, 0);

  private final byte[] tar;
  private final Limits limits;
  private final UniquePaths paths;

  /** Each folder is followed by its content, with names in the order of their bytes. */
  private final SortedMap<String, Entry> entries =
      new TreeMap<>((a, b) -> Arrays.compareUnsigned(sortKey(a), sortKey(b)));

  private SmallSource(byte[] tar, Limits limits) {
    this.tar = tar;
    this.limits = limits;
    this.paths = new UniquePaths(limits);
  }

  /**
   * Empty for an archive that is larger, exceeds the limits, or holds anything else. {@link
   * SourceArchive#extract} takes that one, or says why not.
   */
  public static Optional<SmallSource> parse(byte[] archive, Limits limits) {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(archive), 8 * 1024)) {
      var tar = in.readNBytes(MOST_BYTES);
      if (in.read() >= 0) {
        return Optional.empty();
      }
      var source =
          new SmallSource(
              tar, limits.with(limits.expandedBytes(), Math.min(limits.files(), MOST_PATHS)));
      source.readEntries();
      return Optional.of(source).filter(read -> read.files() > 0);
    } catch (IOException | SourceRefused | NumberFormatException _) {
      return Optional.empty();
    }
  }

  public boolean has(String path) {
    return entries.containsKey(path);
  }

  /** Empty unless there is such a file. */
  public Optional<byte[]> find(String path) {
    return Optional.ofNullable(entries.get(path))
        .filter(entry -> !entry.folder())
        .map(entry -> Arrays.copyOfRange(tar, entry.offset(), entry.offset() + entry.size()));
  }

  public int files() {
    return paths.files();
  }

  /** Writes the layer that has the source in {@code folder}, which is right below the root. */
  public LayerWriter.Digests writeLayer(String folder, OutputStream out) throws IOException {
    try (var layer = new LayerWriter(out)) {
      layer.folder(folder, LayerWriter.NONROOT);
      for (var named : entries.entrySet()) {
        var path = folder + "/" + named.getKey();
        var entry = named.getValue();
        if (entry.folder()) {
          layer.folder(path, LayerWriter.NONROOT);
        } else {
          var content = new ByteArrayInputStream(tar, entry.offset(), entry.size());
          layer.file(path, LayerWriter.NONROOT, entry.executable(), entry.size(), content);
        }
      }
      return layer.finish();
    }
  }

  private void readEntries() {
    String longName = null;
    long bytes = 0;
    int header = 0;
    while (header + BLOCK <= tar.length && tar[header] != 0) {
      require(isWhole(header));
      int content = header + BLOCK;
      int size = number(header + 124, 12);
      require(size >= 0 && size <= tar.length - content);
      byte type = tar[header + 156];
      if (type == 'x') {
        require(longName == null && size <= BLOCK);
        var pax = PAX_PATH.matcher(new String(tar, content, size, UTF_8));
        require(pax.matches());
        longName = pax.group(1);
      } else {
        var name = longName == null ? text(header, 100) : longName;
        require(type == '5' ? size == 0 : type == '0' && !name.endsWith("/"));
        boolean executable = (number(header + 100, 8) & OWNER_MAY_EXECUTE) != 0;
        add(name, type == '5' ? FOLDER : new Entry(false, executable, content, size));
        bytes += size;
        limits.requireBytes(bytes);
        longName = null;
      }
      header = content + Math.ceilDiv(size, BLOCK) * BLOCK;
    }
    require(longName == null && header + BLOCK <= tar.length);
  }

  /** A ustar header with the right checksum, and without a prefix to its name. */
  private boolean isWhole(int header) {
    int sum = 0;
    for (int i = 0; i < BLOCK; i++) {
      sum += i >= 148 && i < 156 ? ' ' : Byte.toUnsignedInt(tar[header + i]);
    }
    return text(header + 257, 6).equals("ustar")
        && tar[header + 345] == 0
        && sum == number(header + 148, 8);
  }

  private void add(String name, Entry entry) {
    var path = EntryPath.parse(name, Math.min(limits.pathBytes(), MOST_PATH_BYTES));
    require(!path.isRoot());
    path.parents().forEach(this::addFolder);
    if (entry.folder()) {
      addFolder(path.toString());
    } else {
      paths.add(path.toString(), Kind.FILE);
      entries.put(path.toString(), entry);
    }
  }

  private void addFolder(String path) {
    if (!paths.kind(path).equals(Optional.of(Kind.FOLDER))) {
      paths.add(path, Kind.FOLDER);
      entries.put(path, FOLDER);
    }
  }

  private String text(int offset, int length) {
    int end = offset;
    while (end < offset + length && tar[end] != 0) {
      end++;
    }
    return new String(tar, offset, end - offset, US_ASCII);
  }

  private int number(int offset, int length) {
    return Integer.parseInt(text(offset, length).strip(), 8);
  }

  private static byte[] sortKey(String path) {
    return path.replace('/', '\0').getBytes(UTF_8);
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new SourceInvalid("The source archive is not one of plain files and folders.");
    }
  }
}
