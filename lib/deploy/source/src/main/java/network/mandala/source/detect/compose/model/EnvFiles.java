package network.mandala.source.detect.compose.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mandala.plan.PlanRefused;
import network.mandala.source.SourceFiles;

/** Reads the env files of a source, each with the variables that are known by then. */
final class EnvFiles {
  private static final int MOST_VARIABLES = 2000;
  private static final int MOST_LINES_IN_ALL = 20_000;

  private final SourceFiles files;
  private final Variables variables;
  private final Consumer<String> warnings;
  private final Consumer<Problem> problems;
  private final Map<String, EnvFile.Lines> parsed = new HashMap<>();
  private int linesRead;

  EnvFiles(
      SourceFiles files,
      Variables variables,
      Consumer<String> warnings,
      Consumer<Problem> problems) {
    this.files = files;
    this.variables = variables;
    this.warnings = warnings;
    this.problems = problems;
  }

  /**
   * Adds the variables of a file, or of its example if it is required and the source lacks it.
   *
   * @param file in its long form, with a path and perhaps a format
   * @param known take precedence over the file's earlier lines where a value names a variable
   */
  void read(JsonNode file, Function<String, Optional<String>> known, Map<String, String> values) {
    var wanted = file.path("path").asText();
    var path =
        files.has(wanted)
            ? wanted
            : variables.exampleOf(wanted).filter(_ -> ComposeModel.isRequired(file)).orElse("");
    if (path.isEmpty()) {
      return;
    }
    var lines = lines(path, file.path("format").asText());
    Function<String, Optional<String>> lookup =
        name -> known.apply(name).or(() -> Optional.ofNullable(values.get(name)));
    for (var line : lines.all()) {
      if (line.value() == null) {
        known.apply(line.name()).ifPresent(value -> values.put(line.name(), value));
        continue;
      }
      var where = "line %d of %s".formatted(line.number(), path);
      var value =
          line.isLiteral()
              ? line.value()
              : new Interpolation(lookup, variables, where, warnings, problems).apply(line.value());
      if (path.equals(wanted)) {
        values.put(line.name(), variables.ofFile(line.name(), value));
      } else {
        variables.ofExample(line.name(), value).ifPresent(kept -> values.put(line.name(), kept));
      }
    }
    if (lines.unreadableLine() > 0) {
      var text =
          "Line %d of %s is no variable, or its quote is never closed, so the lines from there on give nothing. Write NAME=VALUE."
              .formatted(lines.unreadableLine(), path);
      if (path.equals(wanted)) {
        problems.accept(new Problem("", "env_file", text));
      } else {
        warnings.accept(text);
      }
    }
  }

  private EnvFile.Lines lines(String path, String format) {
    if (!format.matches("|raw") || files.text(path).isEmpty()) {
      throw PlanRefused.invalid(
          "The env file %s must be text of at most 1 MiB, with the format raw or none.", path);
    }
    var text = files.text(path).orElseThrow();
    var lines =
        parsed.computeIfAbsent(
            format + ":" + path,
            _ -> format.isEmpty() ? EnvFile.parse(text) : EnvFile.parseRaw(text));
    linesRead += lines.all().size();
    if (lines.all().size() > MOST_VARIABLES || linesRead > MOST_LINES_IN_ALL) {
      throw PlanRefused.invalid(
          "%s has %d variables; the limit is %d, and %d for the env files of all services.",
          path, lines.all().size(), MOST_VARIABLES, MOST_LINES_IN_ALL);
    }
    return lines;
  }
}
