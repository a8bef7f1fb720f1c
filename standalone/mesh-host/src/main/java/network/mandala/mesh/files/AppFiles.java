package network.mandala.mesh.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mandala.http.Json;
import network.mandala.terminal.Failure;

/** The files of one app, by the paths at which it reads them. The rules are those of a cluster. */
public final class AppFiles {
  public static final AppFiles NONE = new AppFiles(Map.of());
  public static final int MAX_BYTES = 512 << 10;

  static final String PATH = "^(/[.]?[-_a-zA-Z0-9][-._a-zA-Z0-9]*)+$";
  static final String RESERVED_PATH =
      "^/(app|etc|(bin|dev|lib|lib64|proc|sbin|sys|tmp|usr"
          + "|etc/(mandala|hosts|hostname|resolv[.]conf|ld[.]so[^/]*))(/.*)?)$";

  private static final int MAX_FILES = 20;
  private static final int MAX_PATH = 200;

  private final SortedMap<String, byte[]> contents;

  /** The caller must check {@link #problems}. */
  public AppFiles(Map<String, byte[]> contents) {
    this.contents = Collections.unmodifiableSortedMap(new TreeMap<>(contents));
  }

  public Set<String> paths() {
    return contents.keySet();
  }

  public byte[] content(String path) {
    return contents.get(path).clone();
  }

  /** The texts name paths, and never contents. */
  public List<String> problems() {
    if (contents.size() > MAX_FILES) {
      return List.of("an app has at most %d files".formatted(MAX_FILES));
    }
    var problems = new ArrayList<String>();
    for (var path : paths()) {
      if (path.length() > MAX_PATH || !path.matches(PATH)) {
        problems.add(
            "'%.200s' is not an absolute path of at most %d letters, digits, and / . _ -"
                .formatted(path, MAX_PATH));
      } else if (path.matches(RESERVED_PATH)) {
        problems.add(
            "the path %s is reserved: use one such as /etc/NAME/FILE or /app/FILE".formatted(path));
      } else if (paths().stream().anyMatch(other -> other.startsWith(path + "/"))) {
        problems.add(path + " cannot be both a file and the folder of another");
      }
    }
    if (contents.values().stream().mapToLong(content -> content.length).sum() > MAX_BYTES) {
      problems.add("an app's files have at most %d KiB together".formatted(MAX_BYTES >> 10));
    }
    return problems;
  }

  boolean hasSameContents(AppFiles other) {
    return paths().equals(other.paths())
        && paths().stream().allMatch(it -> Arrays.equals(contents.get(it), other.contents.get(it)));
  }

  /**
   * @param salt keeps whoever learns the result's digest from testing guesses of a password
   */
  byte[] encode(String salt) {
    var json = Json.object().put("salt", salt);
    var files = json.putObject("files");
    contents.forEach(files::put);
    return Json.bytes(json);
  }

  static AppFiles parse(byte[] encoded) {
    try {
      var json = Json.STRICT.readTree(encoded).path("files");
      var contents = new TreeMap<String, byte[]>();
      json.forEachEntry((path, it) -> contents.put(path, Base64.getDecoder().decode(it.asText())));
      var files = new AppFiles(contents);
      if (json.isObject() && files.problems().isEmpty()) {
        return files;
      }
    } catch (IOException | IllegalArgumentException _) {
      // The parser's message may quote a secret.
    }
    throw new Failure("its stored files are damaged or unreadable: run it again with -file");
  }
}
