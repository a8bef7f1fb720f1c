package network.mandala.source.detect.compiled;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.source.SourceFiles;

/** The files of a program in Java or Kotlin. */
final class JavaSources {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)");
  private static final Pattern MAIN =
      Pattern.compile("\\bvoid\\s+main\\s*\\(|(?m)^\\s*(?:suspend\\s+)?fun\\s+main\\s*\\(");

  private JavaSources() {}

  static List<String> paths(SourceFiles files) {
    return files.paths().stream()
        .filter(path -> path.endsWith(".java") || path.endsWith(".kt"))
        .filter(path -> !path.matches("(.*/)?(src/test|test|build|target|buildSrc)/.*"))
        .toList();
  }

  /** The class that starts the program, by the usual names if there are several. */
  static Optional<String> mainClass(SourceFiles files) {
    return paths(files).stream()
        .filter(path -> files.contains(path, MAIN))
        .min(Comparator.comparing(JavaSources::likelihood).thenComparing(Comparator.naturalOrder()))
        .map(path -> className(path, files.text(path).orElse("")));
  }

  private static int likelihood(String path) {
    String name = fileName(path).toLowerCase(Locale.ROOT);
    return name.matches("main|app") || name.matches(".*(application|server|main)")
        ? 0
        : Names.likelihood(name) + 1;
  }

  private static String className(String path, String text) {
    var line = PACKAGE.matcher(text);
    String name = fileName(path) + (path.endsWith(".kt") ? "Kt" : "");
    return line.find() ? line.group(1) + "." + name : name;
  }

  private static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
  }
}
