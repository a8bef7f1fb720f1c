package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.source.SourceFiles;
import network.mandala.source.SourcePaths;

/**
 * The packages of a Go module that become programs.
 *
 * @param module the name after which the program at the top is called
 * @param mains folders with a main function, the likeliest to be the program first; "" is the top
 * @param sources all files of Go but tests and copies of other modules
 */
record GoPackages(String module, List<String> mains, List<String> sources) {
  private static final Pattern MODULE =
      Pattern.compile("(?m)^module\\s+\"?(?:\\S*?/)??([\\w.~-]+?)(?:/v\\d+)?\"?\\s*(?://.*)?$");
  private static final Pattern ELSEWHERE =
      Pattern.compile("(?:.*/)?(?:vendor|testdata|node_modules|[._][^/]*)/.*");
  private static final Pattern MAIN_PACKAGE = Pattern.compile("(?m)^package\\s+main\\b");
  private static final Pattern MAIN_FUNCTION = Pattern.compile("(?m)^func\\s+main\\s*\\(");
  private static final Pattern NOT_BUILT =
      Pattern.compile("(?m)^//\\s*\\+?(?:go:)?build\\s+(?:ignore|tools?)\\b");
  private static final Pattern FOR_DEVELOPERS =
      Pattern.compile(
          "(?:.*/)?(?:_?examples?|tools?|hack|scripts?|internal|tests?|e2e|bench\\w*)(?:/.*)?");

  static GoPackages of(SourceFiles files) {
    var modules =
        files.paths().stream()
            .filter(path -> path.endsWith("/go.mod"))
            .map(path -> path.substring(0, path.length() - "go.mod".length()))
            .toList();
    boolean workspace = files.has("go.work");
    var sources = new ArrayList<String>();
    var mains = new TreeSet<String>();
    for (String path : files.paths()) {
      if (!path.endsWith(".go")
          || path.endsWith("_test.go")
          || ELSEWHERE.matcher(path).matches()
          || !workspace && modules.stream().anyMatch(path::startsWith)) {
        continue;
      }
      String text = files.text(path).orElse("");
      if (NOT_BUILT.matcher(text).find()) {
        continue;
      }
      sources.add(path);
      if (MAIN_PACKAGE.matcher(text).find() && MAIN_FUNCTION.matcher(text).find()) {
        mains.add(SourcePaths.folder(path));
      }
    }
    String module = files.find("go.mod", MODULE).map(Found::value).orElse("app");
    return new GoPackages(module, inOrder(mains, module), List.copyOf(sources));
  }

  private static List<String> inOrder(Set<String> mains, String module) {
    boolean onlyForDevelopers =
        mains.stream().allMatch(main -> FOR_DEVELOPERS.matcher(main).matches());
    return mains.stream()
        .filter(main -> onlyForDevelopers || !FOR_DEVELOPERS.matcher(main).matches())
        .sorted(
            Comparator.comparing((String main) -> !main.isEmpty())
                .thenComparing(main -> likelihood(main, module))
                .thenComparing(main -> main.split("/").length)
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  private static int likelihood(String main, String module) {
    String name = SourcePaths.name(main);
    if (name.equals(module)) {
      return 0;
    }
    return Names.likelihood(name) + 1;
  }

  /** What the compiler calls the program of a package. */
  String program(String main) {
    return main.isEmpty() ? module : SourcePaths.name(main);
  }
}
