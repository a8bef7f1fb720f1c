package network.mandala.source.detect.python;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file of Python as far as its text tells. Comments and texts of several lines do not count. */
final class PythonFile {
  private static final Pattern IMPORT =
      Pattern.compile(
          "(?m)^[ \\t]*(?:from[ \\t]+(?<dots>\\.*)[ \\t]*(?<module>[\\w.]*)[ \\t]+import[ \\t]*"
              + "(?<names>\\([^)]*\\)|[^\\n;]*)|import[ \\t]+(?<modules>[^\\n;]+))");

  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?m)^(?<name>[A-Za-z_]\\w*)(?:[ \\t]*,[ \\t]*\\w+)*[ \\t]*(?::[^=\\n]+)?=[ \\t]*"
              + "(?:\\([ \\t]*\\n?\\s*)?(?<value>[A-Za-z_][\\w.]*)[ \\t]*(?<call>\\()?");

  private static final Pattern FUNCTION =
      Pattern.compile("(?m)^(?:async[ \\t]+)?def[ \\t]+(?<name>\\w+)[ \\t]*\\(");

  private static final Pattern END_OF_BLOCK = Pattern.compile("\\n(?=[^\\s)\\]}])");

  private static final Pattern MAIN_BLOCK =
      Pattern.compile("(?m)^if[ \\t(]+__name__[ \\t]*==[ \\t]*[\"']__main__[\"']");

  private final String path;
  private final String code;
  private final List<Import> imports;

  PythonFile(String path, String text) {
    this.path = path;
    this.code = withoutRemarks(text);
    this.imports = readImports(code);
  }

  String path() {
    return path;
  }

  String code() {
    return code;
  }

  List<Import> imports() {
    return imports;
  }

  boolean importsAny(Set<String> packages) {
    return imports.stream()
        .anyMatch(
            one ->
                one.dots() == 0
                    && (packages.contains(one.top())
                        || packages.contains(one.module())
                        || one.names().values().stream()
                            .anyMatch(name -> packages.contains(one.module() + "." + name))));
  }

  boolean imports(String module) {
    return importsAny(Set.of(module));
  }

  /** What only runs when the file itself is started. */
  Optional<String> mainBlock() {
    Matcher found = MAIN_BLOCK.matcher(code);
    if (!found.find()) {
      return Optional.empty();
    }
    Matcher end = END_OF_BLOCK.matcher(code);
    return Optional.of(
        code.substring(found.end(), end.find(found.end()) ? end.start() : code.length()));
  }

  /** What names outside of functions stand for: a call, or another name without arguments. */
  Map<String, Value> values() {
    var values = new LinkedHashMap<String, Value>();
    Matcher found = ASSIGNMENT.matcher(code);
    while (found.find()) {
      values.putLast(found.group("name"), value(found));
    }
    return values;
  }

  /**
   * @param call empty: it is another name
   * @param method what is called on the result at once: {@code build} in {@code App().build()}
   */
  record Value(String target, Optional<Call> call, Optional<String> method) {}

  private Value value(Matcher found) {
    String target = found.group("value");
    if (found.group("call") == null) {
      return new Value(target, Optional.empty(), Optional.empty());
    }
    int open = found.start("call");
    int end = Call.closing(code, open);
    var call = new Call(target, code.substring(open + 1, Math.max(open + 1, end)));
    var after = AFTER.matcher(code).region(Math.min(end + 1, code.length()), code.length());
    return new Value(
        target,
        Optional.of(call),
        after.lookingAt() ? Optional.of(after.group(1)) : Optional.empty());
  }

  private static final Pattern AFTER = Pattern.compile("\\s*\\.\\s*(\\w+)\\s*\\(");

  /** All calls of something whose name fits. */
  List<Call> calls(String target) {
    var calls = new ArrayList<Call>();
    Matcher found = Pattern.compile("(?<![\\w.])(" + target + ")[ \\t]*\\(").matcher(code);
    while (found.find()) {
      int open = found.end() - 1;
      if (!code.substring(Math.max(0, found.start() - 4), found.start()).equals("def ")) {
        int end = Call.closing(code, open);
        calls.add(new Call(found.group(1), code.substring(open + 1, Math.max(open + 1, end))));
      }
    }
    return calls;
  }

  /**
   * A function that is in no class.
   *
   * @param parameters the text between its parentheses
   */
  record Function(String name, String parameters, String body) {
    boolean needsNothing() {
      return Call.splitAtTop(parameters).stream()
          .allMatch(parameter -> parameter.contains("=") || parameter.startsWith("*"));
    }
  }

  List<Function> functions() {
    var functions = new ArrayList<Function>();
    Matcher found = FUNCTION.matcher(code);
    while (found.find()) {
      int open = found.end() - 1;
      int close = Call.closing(code, open);
      Matcher end = END_OF_BLOCK.matcher(code);
      int last = close < code.length() && end.find(close) ? end.start() : code.length();
      functions.add(
          new Function(
              found.group("name"),
              code.substring(open + 1, Math.max(open + 1, close)),
              code.substring(close, last)));
    }
    return functions;
  }

  private static List<Import> readImports(String code) {
    var imports = new ArrayList<Import>();
    Matcher found = IMPORT.matcher(code);
    while (found.find()) {
      if (found.group("modules") != null) {
        for (String one : found.group("modules").split(",")) {
          String module = one.strip().split("\\s+")[0];
          imports.add(new Import(0, module, Map.of()));
        }
      } else {
        imports.add(
            new Import(
                found.group("dots").length(), found.group("module"), names(found.group("names"))));
      }
    }
    return List.copyOf(imports);
  }

  private static Map<String, String> names(String list) {
    var names = new LinkedHashMap<String, String>();
    for (String one : list.replaceAll("[()\\\\]", " ").split(",")) {
      String[] words = one.strip().split("\\s+");
      if (!words[0].isEmpty()) {
        names.put(words[words.length - 1], words[0]);
      }
    }
    return names;
  }

  /** Lines stay where they are. */
  private static String withoutRemarks(String text) {
    var code = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '#') {
        int end = text.indexOf('\n', i);
        if (end < 0) {
          break;
        }
        i = end - 1;
      } else if (text.startsWith("\"\"\"", i) || text.startsWith("'''", i)) {
        int end = text.indexOf(text.substring(i, i + 3), i + 3);
        end = end < 0 ? text.length() : end;
        code.append("''");
        text.substring(i, end)
            .chars()
            .filter(letter -> letter == '\n')
            .forEach(l -> code.append('\n'));
        i = end + 2;
      } else if (c == '"' || c == '\'') {
        int end = Math.min(Call.endOfString(text, i), text.length() - 1);
        code.append(text, i, end + 1);
        i = end;
      } else {
        code.append(c);
      }
    }
    return code.toString();
  }
}
