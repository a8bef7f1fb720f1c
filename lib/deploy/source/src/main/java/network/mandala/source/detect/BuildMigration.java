package network.mandala.source.detect;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.CommandLine;
import network.mandala.source.detect.host.UsualInstallation;

/** A build command with its migration taken out: a build reaches no database. */
public record BuildMigration(String build, String migration) {
  /** In a script with these, a step may depend on the ones around it. */
  private static final Pattern CONTROL =
      Pattern.compile("^(if|for|while|case|cd|export|source|\\w+=)\\b|[\\\\|(){}<'\"#]");

  /** Empty unless the command, or the script that it names, is a plain list with a migration. */
  public static Optional<BuildMigration> of(SourceFiles files, String command) {
    var steps = steps(files, command);
    var parts =
        steps.stream()
            .collect(Collectors.partitioningBy(CommandLine::migrates, Collectors.joining(" && ")));
    if (parts.get(true).isEmpty() || steps.stream().anyMatch(CONTROL.asPredicate())) {
      return Optional.empty();
    }
    var build = UsualInstallation.without(parts.get(false));
    return Optional.of(new BuildMigration(build.isEmpty() ? "true" : build, parts.get(true)));
  }

  public static boolean isIn(SourceFiles files, String command) {
    return steps(files, command).stream().anyMatch(CommandLine::migrates);
  }

  private static List<String> steps(SourceFiles files, String command) {
    var script = command.replaceFirst("^((ba)?sh )?(\\./)?", "");
    return (script.matches("[\\w/-]+\\.sh") ? files.text(script).orElse("") : command)
        .lines()
        .filter(line -> !line.strip().matches("(#|set -).*"))
        .flatMap(Pattern.compile("&&|;")::splitAsStream)
        .map(String::strip)
        .filter(step -> !step.isEmpty())
        .toList();
  }
}
