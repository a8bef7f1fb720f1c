package network.mandala.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
      for (var module :
          MODULE.matcher(Files.readString(checkout.resolve("pom.xml"))).results().toList()) {
        var root = checkout.resolve(module.group(1) + SOURCES);
        if (Files.isDirectory(root)) {
          try (var files = Files.walk(root)) {
            files
                .map(file -> root.relativize(file).toString())
                .filter(file -> file.endsWith(".java"))
                .sorted()
                .forEach(
                    file ->
                        classes.add(
                            new TestClass(
                                module.group(1), file.replace(".java", "").replace('/', '.'))));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return classes;
  }

  String file() {
    return module + SOURCES + name.replace('.', '/') + ".java";
  }

  String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  boolean needsServers() {
    return name.endsWith("IT");
  }

  boolean needsCluster() {
    return needsServers() && name.contains(".e2e.");
  }
}
