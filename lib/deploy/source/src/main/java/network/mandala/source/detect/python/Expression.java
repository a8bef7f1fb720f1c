package network.mandala.source.detect.python;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an argument such as a port comes from.
 *
 * @param variable of the environment that it is read from
 * @param literal what stands in the files: the value, or the one for when the variable is not set
 */
record Expression(Optional<String> variable, Optional<String> literal) {
  static final Expression UNKNOWN = new Expression(Optional.empty(), Optional.empty());

  private static final Pattern VARIABLE = Pattern.compile("[\"']([A-Z][A-Z0-9_]*)[\"']");
  private static final Pattern LITERAL =
      Pattern.compile("(?<![\\w.])(\\d{2,5})(?![\\w.])|[\"']([\\w.:\\[\\]-]*)[\"']");
  private static final Pattern LAST_NAME = Pattern.compile("([A-Za-z_]\\w*)\\W*$");
  private static final int MOST_NAMES = 4;

  static Expression of(String text, List<PythonFile> files) {
    return of(text, files, 0);
  }

  private static Expression of(String text, List<PythonFile> files, int depth) {
    var variable = VARIABLE.matcher(text).results().map(found -> found.group(1)).findFirst();
    var literal =
        LITERAL
            .matcher(text)
            .results()
            .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
            .filter(value -> !variable.equals(Optional.of(value)))
            .findFirst();
    if (variable.isPresent() || literal.isPresent() || depth > MOST_NAMES) {
      return new Expression(variable, literal);
    }
    Matcher name = LAST_NAME.matcher(text);
    return name.find() ? named(name.group(1), files, depth + 1) : UNKNOWN;
  }

  /** What a variable, an option of the command line, or a field of the settings stands for. */
  private static Expression named(String name, List<PythonFile> files, int depth) {
    var assigned =
        Pattern.compile("(?m)^([ \\t]*)" + name + "[ \\t]*(?::[^=\\n]+)?=[ \\t]*([^=\\n].*)$");
    var option =
        Pattern.compile(
            "[\"']--"
                + name.replace('_', '-')
                + "[\"'][^\\n@]*?default[ \\t]*=[ \\t]*([^\\n]+?)(?:,[ \\t]*\\w+[ \\t]*=|\\)?[ \\t]*$)",
            Pattern.MULTILINE);
    var parameter =
        Pattern.compile(
            "def[ \\t]+\\w+\\([^)]*\\b" + name + "[ \\t]*(?::[^=,)\\n]+)?=[ \\t]*([^,)\\n]+)");
    for (var file : files) {
      for (Matcher found = assigned.matcher(file.code()); found.find(); ) {
        String value = found.group(2);
        if (value.strip().equals(name) || value.strip().equals(name + ",")) {
          continue;
        }
        if (!found.group(1).isEmpty() && file.code().contains("BaseSettings")) {
          // Such fields are read from variables of the same name.
          return new Expression(
              Optional.of(name.toUpperCase(java.util.Locale.ROOT)),
              of(value, files, depth).literal());
        }
        return of(value, files, depth);
      }
      for (var pattern : List.of(option, parameter)) {
        Matcher found = pattern.matcher(file.code());
        if (found.find() && !found.group(1).strip().equals(name)) {
          return of(found.group(1), files, depth);
        }
      }
    }
    return UNKNOWN;
  }
}
