package network.mandala.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A class in a module's test sources.
 *
 * @param name with its package
 */
record TestClass(String module, String name) {
  private static final String SOURCES = "/src/test/java/";
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  static List<TestClass> loadAll(Path checkout) {
    var classes = new ArrayList<TestClass>();
    try {
      for (var module : modulesIn(Files.readString(checkout.resolve("pom.xml")))) {
        var root = checkout.resolve(module + SOURCES);
        if (Files.isDirectory(root)) {
          try (var files = Files.walk(root)) {
            files
                .map(file -> checkout.relativize(file).toString())
                .sorted()
                .forEach(file -> of(file).ifPresent(classes::add));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return classes;
  }

  static List<String> modulesIn(String pom) {
    return MODULE.matcher(pom).results().map(module -> module.group(1)).toList();
  }

  /** Returns nothing for another file, such as a Java program among a test's resources. */
  static Optional<TestClass> of(String file) {
    int end = file.indexOf("/src/");
    return file.startsWith(SOURCES, end) && file.endsWith(".java")
        ? Optional.of(
            new TestClass(
                file.substring(0, end),
                file.substring(end + SOURCES.length(), file.lastIndexOf('.')).replace('/', '.')))
        : Optional.empty();
  }

  String file() {
    return module + SOURCES + name.replace('.', '/') + ".java";
  }

  String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  boolean isUnitTest() {
    return name.endsWith("Test");
  }

  boolean needsServers() {
    return name.endsWith("IT");
  }

  boolean needsCluster() {
    return needsServers() && name.contains(".e2e.");
  }
}
