package network.mandala.source;

import java.util.ArrayList;

/** Paths within a source. */
public final class SourcePaths {
  private SourcePaths() {}

  /** Begins with .. if it leaves the source. */
  public static String resolve(String base, String path) {
    var parts = new ArrayList<String>();
    for (var part : (base + "/" + path).split("[/\\\\]")) {
      if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
        parts.removeLast();
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return String.join("/", parts);
  }

  /** Returns what follows the last slash. */
  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns what stands before the last slash, which is empty at the top. */
  public static String folder(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  /** Resolves a path of an image, which may be absolute. The result has no slash at its start. */
  public static String within(String folder, String path) {
    return resolve(path.startsWith("/") ? "" : folder, path);
  }
}
