package network.mandala.source.detect.node;

import network.mandala.plan.PlanRefused;
import network.mandala.source.SourceFiles;

/** Packages that a source takes from folders above its own, which are not pushed. */
public final class OutsidePackages {
  private OutsidePackages() {}

  /**
   * npm would link to them without a word, and the program fail when it imports them.
   *
   * @param source all that is pushed
   */
  public static void refuse(SourceFiles source) {
    var json = PackageJson.read(source);
    for (String name : json.dependencies()) {
      if (json.version(name).matches("(file:|link:)?\\.\\.(/.*)?")) {
        throw PlanRefused.invalid(
            "package.json takes %s from %s, which is not pushed. Push the folder that has both and choose this one with {DIRECTORY}, or take the package from a registry.",
            name, json.version(name));
      }
    }
  }
}
