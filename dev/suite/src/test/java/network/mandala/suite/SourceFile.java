package network.mandala.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A file of main code, without comments and literals. Class files would not do: the compiler
 * inlines constants and hides who uses them.
 *
 * @param module its module's folder, such as {@code lib/money/ledger}
 */
record SourceFile(String module, String packageName, String name, String code) {
  private static final Path CHECKOUT = Path.of("../..");
  private static final Pattern NOT_CODE =
      Pattern.compile(
          "\"\"\".*?(?<!\\\\)\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)+'|//[^\n]*|/\\*.*?\\*/",
          Pattern.DOTALL);

  SourceFile {
    code = NOT_CODE.matcher(code).replaceAll(" ");
  }

  static List<SourceFile> loadAll() {
    var sources = new ArrayList<SourceFile>();
    try {
      for (var module :
          matches("<module>(.*)</module>", Files.readString(CHECKOUT.resolve("pom.xml")))) {
        var root = CHECKOUT.resolve(module).resolve("src/main/java");
        if (!Files.isDirectory(root)) {
          continue;
        }
        try (var files = Files.walk(root)) {
          for (var file : files.filter(Files::isRegularFile).toList()) {
            var packageName = root.relativize(file.getParent()).toString().replace('/', '.');
            var name = file.getFileName().toString().replace(".java", "");
            sources.add(new SourceFile(module, packageName, name, Files.readString(file)));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sources;
  }

  /**
   * Names that may mean a class of the same package. A sealed type's list of subtypes is no use of
   * them.
   */
  Set<String> usedNames() {
    var names = matches("(?<![\\w.])([A-Z]\\w*)", code.replaceAll("\\bpermits\\s+[A-Z][^{]*", ""));
    names.removeAll(matches("(?:class|record|enum|interface) (\\w+)", code));
    names.removeAll(matches("import .*\\.(\\w+);", code));
    return names;
  }

  Set<String> usedPackages() {
    var packages = matches("(network\\.mandala\\.[a-z0-9.]+)\\.[A-Z]", code);
    packages.remove(packageName);
    return packages;
  }

  private static Set<String> matches(String pattern, String text) {
    return new TreeSet<>(
        Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList());
  }

  @Override
  public String toString() {
    return packageName + "." + name;
  }
}
