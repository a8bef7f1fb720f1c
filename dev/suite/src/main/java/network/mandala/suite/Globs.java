package network.mandala.suite;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Matches the patterns of {@code tests/groups.yaml}, and compiles each only once. */
final class Globs {
  private static final Map<String, PathMatcher> COMPILED = new ConcurrentHashMap<>();

  private Globs() {}

  static boolean matches(String glob, String path) {
    return COMPILED
        .computeIfAbsent(glob, _ -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
        .matches(Path.of(path));
  }
}
