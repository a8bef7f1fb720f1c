package network.mandala.manifest;

import java.util.List;
import java.util.Optional;

/** What lies beside the manifest, in the folder or the archive that it came with. */
public interface SourceTree {
  /** Names of the files that say which packages a program needs. */
  List<String> PACKAGE_LISTS =
      List.of("package.json", "requirements.txt", "pyproject.toml", "Pipfile");

  /**
   * @param path relative, with slashes, of {@code network.mandala.crds.format.Formats#PATH_INSIDE}
   */
  boolean hasFile(String path);

  /**
   * @param path as for {@link #hasFile}
   */
  boolean hasFolder(String path);

  /**
   * Empty when it is not there, or not known.
   *
   * @param path of one of {@link #PACKAGE_LISTS}
   */
  default Optional<String> text(String path) {
    return Optional.empty();
  }
}
