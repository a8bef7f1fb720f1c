package network.mandala.source.detect.node;

import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import network.mandala.plan.Step;

/**
 * Folders whose files run, and which have packages that nothing else installs.
 *
 * @param text all that the build and the start run
 */
record FoldersWithPackages(Project project, String text) {

  List<Step> steps() {
    var folders = new TreeSet<String>();
    for (String word : text.split("[\\s\"'=;|&()]+")) {
      String path = SourceText.normalize(word);
      for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
        folders.add(path.substring(0, slash));
      }
    }
    return folders.stream()
        .filter(folder -> project.files().has(folder + "/" + PackageJson.NAME))
        .filter(folder -> !project.workspace().folders().contains(folder) && !isInstalled(folder))
        .flatMap(folder -> installation(folder).stream())
        .toList();
  }

  private List<Step> installation(String folder) {
    var inside = project.nested(folder);
    return inside.hasPackages(false)
        ? List.of(
            Step.install(
                FolderSteps.in(folder, new Installation(inside.manager(), false).step().command()),
                folder + "/" + PackageJson.NAME))
        : List.of();
  }

  /** Many scripts do it: {@code cd client && npm install}. */
  private boolean isInstalled(String folder) {
    String name = Pattern.quote(folder);
    String scripts =
        text
            + "\n"
            + project.json().script("postinstall").orElse("")
            + "\n"
            + project.json().script("install").orElse("");
    return Pattern.compile(
            "(?m)^.*\\b%1$s\\b.*\\b(install|ci|i|yarn)\\b|\\b(install|ci|i)\\b.*\\b%1$s\\b"
                .formatted(name))
        .matcher(scripts)
        .find();
  }
}
