package network.mandala.tenant.service.push;

import java.util.List;
import java.util.stream.Stream;
import network.mandala.plan.Language;

/** How a command that a person typed is started in a container. */
final class StartCommand {
  private static final List<String> SHELL = List.of("/bin/sh", "-c");

  /** It sets the variables of the buildpacks, such as PATH, and then starts a shell. */
  private static final List<String> LAUNCHER = List.of("/cnb/lifecycle/launcher");

  private StartCommand() {}

  static List<String> of(String command, Language language) {
    var program = language == Language.BUILDPACKS ? LAUNCHER : SHELL;
    return Stream.concat(program.stream(), Stream.of(command)).toList();
  }

  /** Whether it was made here. */
  static boolean isForShell(List<String> command) {
    return List.of(SHELL, LAUNCHER).stream()
        .anyMatch(
            program ->
                command.size() == program.size() + 1
                    && command.subList(0, program.size()).equals(program));
  }
}
