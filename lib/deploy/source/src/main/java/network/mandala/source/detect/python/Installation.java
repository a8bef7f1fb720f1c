package network.mandala.source.detect.python;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.text.ShellWords;

/**
 * How the packages that a program needs are installed.
 *
 * @param packageManager empty: it needs none
 * @param project whether the program itself is installed as a package, with its commands
 */
record Installation(
    Optional<Found<String>> packageManager, List<Step> steps, boolean project, List<String> notes) {
  static final String PROJECT = "pyproject.toml";

  private static final Pattern OTHER_REQUIREMENTS =
      Pattern.compile("(backend|server|src|app|api)/requirements\\.txt");

  private static final Pattern MISSPELLED =
      Pattern.compile("(?i)requi?re?i?ments?\\.(txt|text|txt\\.txt)|requ\\w*nts?\\.te?xt");

  static Installation of(SourceFiles files) {
    var requirements = Requirements.find(files);
    if (requirements.isPresent()) {
      return requirements.get().installation();
    }
    JsonNode project = Toml.read(files, PROJECT);
    if (files.has("uv.lock")) {
      return ProjectManager.uv(project);
    }
    if (files.has("poetry.lock") || project.path("tool").has("poetry")) {
      return ProjectManager.poetry(files, project);
    }
    if (files.has("pdm.lock")) {
      return ProjectManager.pdm(project);
    }
    if (files.has("Pipfile") || files.has("Pipfile.lock")) {
      return ProjectManager.pipenv(files);
    }
    if (project.has("project")) {
      return byProject(project);
    }
    if (files.has("setup.py")) {
      return by("pip", "setup.py", true, "pip install -e .");
    }
    return without(files);
  }

  static Installation by(String manager, String from, boolean project, String... commands) {
    return new Installation(
        Optional.of(new Found<>(manager, from)),
        Stream.of(commands).map(command -> Step.install(command, from)).toList(),
        project,
        List.of());
  }

  private Installation noting(String note) {
    return new Installation(packageManager, steps, project, List.of(note));
  }

  private static Installation byProject(JsonNode project) {
    if (project.has("build-system")) {
      return by("pip", PROJECT, true, "pip install -e .");
    }
    var wanted =
        StreamSupport.stream(project.path("project").path("dependencies").spliterator(), false)
            .map(JsonNode::asText)
            .map(ShellWords::quote)
            .toList();
    return wanted.isEmpty()
        ? nothing(List.of())
        : by("pip", PROJECT, false, "pip install " + String.join(" ", wanted));
  }

  private static Installation nothing(List<String> notes) {
    return new Installation(Optional.empty(), List.of(), false, notes);
  }

  private static Installation without(SourceFiles files) {
    if (files.has("requirements.in")) {
      return by("pip", "requirements.in", false, "pip install -r requirements.in")
          .noting("requirements.in names no exact versions: each build may install newer ones.");
    }
    var inFolder =
        files.paths().stream().filter(path -> OTHER_REQUIREMENTS.matcher(path).matches()).toList();
    if (inFolder.size() == 1) {
      return by("pip", inFolder.getFirst(), false, "pip install -r " + inFolder.getFirst());
    }
    var conda = files.first("environment.yml", "environment.yaml");
    if (conda.isPresent()) {
      throw PlanRefused.invalid(
          "%s is for conda, which is not here. Write the packages that the program needs into requirements.txt, by their names on PyPI.",
          conda.get());
    }
    return files
        .atTop()
        .filter(path -> !path.equals("requirements.txt") && MISSPELLED.matcher(path).matches())
        .findFirst()
        .map(
            path ->
                path + " is not read: call it requirements.txt, and its packages are installed.")
        .map(note -> nothing(List.of(note)))
        .orElseGet(() -> nothing(List.of()));
  }
}
