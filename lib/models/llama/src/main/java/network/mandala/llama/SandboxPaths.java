package network.mandala.llama;

import java.io.IOException;
import java.nio.file.Path;

/** Paths that name the same file inside llama-server's sandbox and outside it. */
public final class SandboxPaths {
  private SandboxPaths() {}

  /**
   * Names the same file without "..", because a sandbox lacks the folders on such a detour. As in
   * the kernel, ".." after a link leads to the parent of the link's target.
   */
  public static Path absolute(Path path) {
    var given = path.toAbsolutePath();
    var direct = given.getRoot();
    try {
      for (var name : given) {
        direct = name.endsWith("..") ? direct.resolve(name).toRealPath() : direct.resolve(name);
      }
      return direct.normalize();
    } catch (IOException _) {
      // Whoever opens it reports that it is missing.
      return given;
    }
  }
}
