package network.mandala.source.detect.node;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.text.ShellWords;

/**
 * The scripts that a package manager runs by itself.
 *
 * @param needed whether one of them makes something for the program
 * @param changes commands that take out what only sets up Git on the machine of a developer: there
 *     is no Git here, and it would end the installation
 */
record InstallScripts(boolean needed, List<String> changes) {
  private static final List<String> RUN_BY_ITSELF =
      List.of("preinstall", "install", "postinstall", "prepare");
  private static final Pattern JOINED = Pattern.compile("&&|\\|\\||[;|&]");
  private static final Pattern FOR_GIT =
      Pattern.compile(
          ".*\\b(husky|lefthook|simple-git-hooks|hooksPath|pre-commit|git-hooks|only-allow)\\b.*"
              + "|git\\b.*|is-ci");
  private static final Pattern WITHOUT_EFFECT =
      Pattern.compile("|(cd|echo|test|\\[|exit|true|:)( .*)?");

  static InstallScripts of(Project project) {
    var changes = new ArrayList<String>();
    boolean needed = false;
    for (String name : RUN_BY_ITSELF) {
      String text = project.json().script(name).orElse("");
      if (text.isEmpty()) {
        continue;
      }
      if (Stream.of(JOINED.split(text)).map(String::strip).allMatch(InstallScripts::isIdle)) {
        changes.add("npm pkg delete scripts." + name);
        continue;
      }
      needed = true;
      var parts = CommandLine.parts(text);
      var kept = parts.stream().map(CommandLine::text).filter(part -> !isForGit(part)).toList();
      if (kept.size() < parts.size()) {
        changes.add(
            "npm pkg set scripts.%s=%s"
                .formatted(
                    name, ShellWords.quote(kept.stream().collect(Collectors.joining(" && ")))));
      }
    }
    return new InstallScripts(needed, changes);
  }

  private static boolean isIdle(String part) {
    return isForGit(part) || WITHOUT_EFFECT.matcher(part).matches();
  }

  private static boolean isForGit(String part) {
    return FOR_GIT.matcher(part).matches();
  }
}
