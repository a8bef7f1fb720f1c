package network.mandala.source.detect.python;

import static network.mandala.source.detect.python.Installation.PROJECT;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import network.mandala.source.SourceFiles;

/** Package managers that fix all versions in a file of their own. Only the build has them. */
final class ProjectManager {
  private ProjectManager() {}

  private static String tool(String name, String packages) {
    String folder = "/tools/" + name;
    return "python3 -m venv "
        + folder
        + (" && " + folder + "/bin/pip install " + packages)
        + (" && mkdir -p /tools/bin && ln -sf " + folder + "/bin/" + name + " /tools/bin/");
  }

  /** Tries what the lock says; when it does not fit any more, the newest versions that do. */
  private static String orNewer(String locked, String lock, String project, String otherwise) {
    return "%s || { echo '%s does not fit %s: newer versions may be installed now.'; %s; }"
        .formatted(locked, lock, project, otherwise);
  }

  static Installation uv(JsonNode project) {
    boolean workspaceOnly = !project.has("project");
    // Without --python it would fetch the very patch that .python-version names.
    String sync =
        "uv sync --active --python \"$VIRTUAL_ENV/bin/python\" --no-dev"
            + (workspaceOnly ? " --all-packages" : "");
    return Installation.by(
        "uv",
        "uv.lock",
        project.has("build-system")
            || project.path("tool").path("uv").path("package").asBoolean(false),
        tool("uv", "uv==0.13.15"),
        orNewer(sync + " --locked", "uv.lock", PROJECT, sync));
  }

  static Installation poetry(SourceFiles files, JsonNode project) {
    boolean locked = files.has("poetry.lock");
    boolean isPackage = isPoetryPackage(files, project);
    String install =
        "poetry install --no-interaction --only main" + (isPackage ? "" : " --no-root");
    return Installation.by(
        "Poetry",
        locked ? "poetry.lock" : PROJECT,
        isPackage,
        tool("poetry", "poetry==2.2.1"),
        locked
            ? orNewer(install, "poetry.lock", PROJECT, "poetry lock --no-interaction && " + install)
            : install);
  }

  /** Poetry ends with an error when it is to install a package whose folder is not there. */
  private static boolean isPoetryPackage(SourceFiles files, JsonNode project) {
    JsonNode poetry = project.path("tool").path("poetry");
    if (!poetry.path("package-mode").asBoolean(true)) {
      return false;
    }
    String name = poetry.path("name").asText(project.path("project").path("name").asText(""));
    String module = name.replaceAll("[-.]+", "_");
    return poetry.has("packages")
        || !module.isEmpty()
            && Stream.of(module, "src/" + module)
                .anyMatch(path -> files.has(path + ".py") || files.has(path + "/__init__.py"));
  }

  static Installation pdm(JsonNode project) {
    boolean isPackage =
        project.has("build-system")
            && project.path("tool").path("pdm").path("distribution").asBoolean(true);
    return Installation.by(
        "PDM",
        "pdm.lock",
        isPackage,
        // With newer versions of what it needs itself it does not start.
        tool("pdm", "'pdm[locked]==2.26.9'"),
        "pdm install --prod" + (isPackage ? "" : " --no-self"));
  }

  static Installation pipenv(SourceFiles files) {
    boolean locked = files.has("Pipfile.lock");
    return Installation.by(
        "Pipenv",
        locked ? "Pipfile.lock" : "Pipfile",
        false,
        tool("pipenv", "pipenv==2025.0.4"),
        locked
            ? orNewer("pipenv install --deploy", "Pipfile.lock", "Pipfile", "pipenv install")
            : "pipenv install --skip-lock");
  }
}
