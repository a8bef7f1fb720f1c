package network.mandala.source.detect.compose.model;

import network.mandala.source.SourcePaths;

/** Paths in the model are from the top of the source, unless they leave it. */
public final class ComposePaths {
  private ComposePaths() {}

  /** Whether it names another machine, or a place on this one beyond the source. */
  public static boolean isOutside(String path) {
    return path.matches("(?s)([/~]|\\w+:|git@|\\.\\.(/|$)).*");
  }

  public static String folderOf(String file) {
    return SourcePaths.resolve(file, "..");
  }

  static String resolve(String folder, String path) {
    return isOutside(path) && !path.startsWith("..") ? path : SourcePaths.resolve(folder, path);
  }

  /** A path in a container, without dots and extra slashes. */
  public static String clean(String path) {
    return (path.startsWith("/") ? "/" : "") + SourcePaths.resolve("", path);
  }
}
