package network.mandala.source.detect.node;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Whether a program needs a development dependency while it runs. */
final class DevelopmentUse {
  /** Programs that are not called like their package. */
  private static final Map<String, String> PACKAGES =
      Map.ofEntries(
          Map.entry("tsc", "typescript"),
          Map.entry("tsnd", "ts-node-dev"),
          Map.entry("babel-node", "@babel/node"),
          Map.entry("run-s", "npm-run-all"),
          Map.entry("run-p", "npm-run-all"),
          Map.entry("dotenv", "dotenv-cli"),
          Map.entry("nest", "@nestjs/cli"),
          Map.entry("vue-cli-service", "@vue/cli-service"),
          Map.entry("remix-serve", "@remix-run/serve"),
          Map.entry("react-router-serve", "@react-router/serve"),
          Map.entry("sequelize", "sequelize-cli"),
          Map.entry("fastify", "fastify-cli"),
          Map.entry("strapi", "@strapi/strapi"),
          Map.entry("swc-node", "@swc-node/register"),
          Map.entry("ng", "@angular/cli"),
          Map.entry("webpack", "webpack-cli"));

  private static final Pattern IMPORT =
      Pattern.compile(
          "(?:^|[\\n;])\\s*(?:import|export)\\s+(?!type\\b)(?:[^'\"`;]*?\\sfrom\\s*)?['\"]([^'\"]+)['\"]"
              + "|\\b(?:require|import)\\(\\s*['\"`]([^'\"`]+)['\"`]");

  private DevelopmentUse() {}

  /**
   * @param command what starts it, with the scripts that it calls
   */
  static boolean of(Project project, String command) {
    var development = project.json().developmentDependencies();
    if (development.isEmpty()) {
      return false;
    }
    for (String word : command.split("[\\s\"'=;|&()]+")) {
      if (development.contains(packageOf(word))
          || development.contains(PACKAGES.getOrDefault(word, ""))) {
        return true;
      }
      var file = StartFile.source(project.files(), word.replaceFirst("^\\./", ""));
      if (file.isPresent() && imports(project, file.get(), development)) {
        return true;
      }
    }
    return new CommandLine(command).program().equals("next")
        && configurationImports(project, development);
  }

  /** Next.js reads its configuration again when it starts. */
  private static boolean configurationImports(Project project, Set<String> development) {
    return project
        .configurationFile("next.config")
        .filter(file -> FileRunner.isTyped(file) || imports(project, file, development))
        .isPresent();
  }

  /** Follows the imports of a file through the files of the program. */
  private static boolean imports(Project project, String start, Set<String> development) {
    var seen = new HashSet<String>();
    var open = new ArrayDeque<String>();
    open.add(start);
    while (!open.isEmpty()) {
      String file = open.remove();
      if (!seen.add(file)) {
        continue;
      }
      String text = project.files().text(file).map(SourceText::withoutComments).orElse("");
      Matcher found = IMPORT.matcher(text);
      while (found.find()) {
        String name = found.group(1) == null ? found.group(2) : found.group(1);
        if (name.startsWith(".")) {
          local(project, file, name).ifPresent(open::add);
        } else if (development.contains(packageOf(name))) {
          return true;
        }
      }
    }
    return false;
  }

  private static Optional<String> local(Project project, String from, String name) {
    int slash = from.lastIndexOf('/');
    String folder = slash < 0 ? "" : from.substring(0, slash + 1);
    String path = SourceText.normalize(folder + name);
    return StartFile.existing(project.files(), path)
        .or(() -> StartFile.source(project.files(), path));
  }

  /** {@code @scope/name} of {@code @scope/name/file}. */
  private static String packageOf(String name) {
    String[] parts = name.split("/", 3);
    return parts[0].startsWith("@") && parts.length > 1 ? parts[0] + "/" + parts[1] : parts[0];
  }
}
