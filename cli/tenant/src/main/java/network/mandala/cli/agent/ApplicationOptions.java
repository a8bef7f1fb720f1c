package network.mandala.cli.agent;

import java.util.List;
import java.util.Map;
import network.mandala.plan.ApplicationChoice;
import network.mandala.tenant.api.request.Engine;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** Options about the whole application. Later pushes remember them. */
final class ApplicationOptions {
  @Option(
      names = "--from",
      paramLabel = "FILE",
      description =
          "The Compose file or render.yaml that describes the application; auto to find it (default), none to run only the folder's program.")
  private String from;

  @Option(
      names = "--dockerfile",
      paramLabel = "FILE",
      description = "Build the folder with this Dockerfile.")
  private String dockerfile;

  @Option(
      names = "--release",
      paramLabel = "COMMAND",
      description =
          "Run once before each rollout, such as a migration; \"\" for none. Default: detected from the files.")
  private String release;

  @Option(
      names = "--volume",
      paramLabel = "FOLDER",
      description =
          "Keep this folder on a persistent volume; may be repeated, except with --image.")
  private List<String> volumes = List.of();

  @Option(
      names = "--database",
      paramLabel = "ENGINE",
      description = "Add a managed postgres, mysql, mongo or redis; may be repeated.")
  private List<Engine> databases = List.of();

  @Option(
      names = "--build-env",
      paramLabel = "NAME[=VALUE]",
      description = "Give this variable or secret to the build too; may be repeated.")
  private List<String> buildVariables = List.of();

  @Option(
      names = "--public",
      negatable = true,
      description = "Give it a URL. With --no-public, only the project reaches it.")
  private Boolean published;

  /** An image has its volume in its manifest. */
  ApplicationChoice choice(boolean isImage) {
    return new ApplicationChoice(
        from,
        dockerfile,
        release != null && release.isBlank() ? "true" : release,
        isImage ? null : volumes,
        databases.stream().map(Engine::word).toList(),
        buildVariables.stream().map(variable -> variable.split("=", 2)[0]).toList(),
        published,
        null);
  }

  /** Null if none is named. */
  String volumeOfImage() {
    if (volumes.size() > 1) {
      throw new Failure("--image takes one --volume");
    }
    return volumes.isEmpty() ? null : volumes.getFirst();
  }

  void addValuesTo(Map<String, String> variables) {
    buildVariables.stream()
        .map(variable -> variable.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> variables.put(parts[0], parts[1]));
  }
}
