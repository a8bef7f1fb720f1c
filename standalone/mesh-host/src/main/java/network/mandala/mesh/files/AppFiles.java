package network.mandala.mesh.files;

import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mandala.http.Json;
import network.mandala.identity.spore.SporeFileRules;
import network.mandala.terminal.Failure;

/** The files of one app, by the paths at which it reads them. The rules are those of a cluster. */
public final class AppFiles {
  public static final AppFiles NONE = new AppFiles(Map.of());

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
    return SporeFileRules.problems(contents);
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
