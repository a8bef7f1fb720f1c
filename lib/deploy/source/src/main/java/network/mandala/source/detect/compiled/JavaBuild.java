package network.mandala.source.detect.compiled;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.plan.Found;
import network.mandala.plan.Step;

/**
 * How a program in Java is built and started.
 *
 * @param tool that builds it
 * @param start what starts it
 */
record JavaBuild(Found<String> tool, List<Step> steps, Found<String> start) {
  static final String JAR = "/deps/program.jar";

  /** The usual share of the memory, a quarter, is meant for a machine with other programs. */
  static final String JAVA = "java -XX:MaxRAMPercentage=75 $JAVA_OPTS ";

  /**
   * Keeps the jar or war that has everything in it: it is the largest.
   *
   * @param folder where the tool put it, among others
   */
  static String keepProgram(String folder) {
    return "cp \"$(ls -S %s/*.jar %s/*.war 2>/dev/null | grep -Ev -- '-(sources|javadoc|tests|plain)\\.jar$' | head -n 1)\" %s"
        .formatted(folder, folder, JAR);
  }

  /** Returns the innermost module that has the entry. */
  static Optional<String> moduleOf(String entry, List<String> modules) {
    return modules.stream()
        .filter(module -> entry.equals(module) || entry.startsWith(module + "/"))
        .max(Comparator.comparing(String::length));
  }
}
