package network.mandala.identity.spore;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Says which unsigned files may accompany a spore, in a cluster and under mesh. */
public final class SporeFileRules {
  /** This limits all files together. A Secret holds 1 MiB. */
  public static final int MAX_BYTES = 512 << 10;

  // The Spore CRD's schema repeats both patterns, because its module depends on no other.
  public static final String PATH = "^(/[.]?[-_a-zA-Z0-9][-._a-zA-Z0-9]*)+$";
  public static final String RESERVED_PATH =
      "^/(app|etc|(bin|dev|lib|lib64|proc|sbin|sys|tmp|usr"
          + "|etc/(mandala|hosts|hostname|resolv[.]conf|ld[.]so[^/]*))(/.*)?)$";

  private static final int MAX_FILES = 20;
  private static final int MAX_PATH = 200;

  private SporeFileRules() {}

  /** The texts name paths, and never contents. */
  public static List<String> problems(SortedMap<String, byte[]> contents) {
    if (contents.size() > MAX_FILES) {
      return List.of("a spore has at most %d files".formatted(MAX_FILES));
    }
    var problems = new ArrayList<String>();
    for (var path : contents.keySet()) {
      if (path.length() > MAX_PATH || !path.matches(PATH)) {
        problems.add(
            "'%.200s' is not an absolute path of at most %d letters, digits, and / . _ -"
                .formatted(path, MAX_PATH));
      } else if (path.matches(RESERVED_PATH)) {
        problems.add(
            "the path %s is reserved: use one such as /etc/NAME/FILE or /app/FILE".formatted(path));
      } else if (contents.keySet().stream().anyMatch(other -> other.startsWith(path + "/"))) {
        problems.add(path + " cannot be both a file and the folder of another");
      } else if (contents.get(path) == null) {
        problems.add("the file %s has no content".formatted(path));
      }
    }
    if (contents.values().stream().mapToLong(it -> it == null ? 0 : it.length).sum() > MAX_BYTES) {
      problems.add("a spore's files have at most %d KiB together".formatted(MAX_BYTES >> 10));
    }
    return List.copyOf(problems);
  }
}
