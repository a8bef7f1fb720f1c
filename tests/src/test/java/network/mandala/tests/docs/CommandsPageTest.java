package network.mandala.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import network.mandala.cli.Main;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** The command reference comes from the commands; {@code -Ddocs.write} rewrites it. */
class CommandsPageTest {
  private static final Path PAGE = Path.of("../docs/reference/commands.md");
  private static final Set<String> SHARED =
      Set.of(
          "--kubeconfig",
          "--context",
          "--remote",
          "--provider",
          "--key-file",
          "--output",
          "--project",
          "--namespace",
          "--yes");

  private final StringBuilder page = new StringBuilder();
  private final Set<String> explained = new HashSet<>();

  @Test
  void thePageHasEveryCommandAndOption() throws IOException {
    page.append(
        "<!-- Generated: mvn -pl tests test -Dtest=CommandsPageTest -Ddocs.write -->\n# Commands\n\nAn option that many commands share is explained where it first occurs. `--help` has examples.\n");
    describe(Main.commandLine().setDefaultValueProvider(null).getCommandSpec());
    if (System.getProperty("docs.write") != null) {
      Files.writeString(PAGE, page);
    }

    assertThat(PAGE).hasContent(page.toString());
  }

  private void describe(CommandSpec group) {
    for (var command :
        group.subcommands().values().stream()
            .distinct()
            .map(line -> line.getCommandSpec())
            .filter(spec -> !spec.usageMessage().hidden() && !spec.helpCommand())
            .sorted(Comparator.comparing(CommandSpec::name))
            .toList()) {
      page.append(
          "\n%s %s\n\n%s\n"
              .formatted(
                  group.parent() == null ? "##" : "###",
                  command.qualifiedName(),
                  text(command.usageMessage().description())));
      var lines = new ArrayList<String>();
      var shared = new ArrayList<String>();
      command
          .positionalParameters()
          .forEach(
              parameter ->
                  lines.add(
                      "`%s`: %s".formatted(parameter.paramLabel(), text(parameter.description()))));
      for (var option :
          command.options().stream()
              .filter(one -> !one.hidden() && !one.usageHelp() && !one.versionHelp())
              .toList()) {
        var line =
            "`%s%s`: %s"
                .formatted(
                    String.join(", ", option.names()),
                    option.arity().max() == 0 ? "" : " " + option.paramLabel(),
                    text(option.description()));
        if (SHARED.contains(option.longestName()) && !explained.add(line)) {
          shared.add("`" + option.longestName() + "`");
        } else {
          lines.add(line);
        }
      }
      if (!shared.isEmpty()) {
        lines.add(String.join(", ", shared));
      }
      page.append(lines.isEmpty() ? "" : "\n- " + String.join("\n- ", lines) + "\n");
      describe(command);
    }
  }

  private static String text(String[] lines) {
    return String.join(" ", lines).replace("%n", " ").replace("<", "&lt;").strip();
  }
}
