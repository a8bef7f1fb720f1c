package network.mandala.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.cli.Main;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;

/** Commands are parsed, never run. The module dev/suite checks its own two commands. */
class CommandsTest {

  private static final String COMMAND =
      "(?m)(?:^|[|;&(]|\\b(?:do|then|sudo) ) *(?:\\w+=\\S+ )*(?:\\./)?mandala (?!test\\b|package\\b)((?:\"[^\"]*\"|'[^']*'|[^|;&)<>#\\n])+)";
  private static final String WORD = "((?:\"[^\"]*\"|'[^']*'|\\S)+)";

  static Stream<Snippet> shellBlocks() {
    return Manual.blocks("sh");
  }

  static Stream<Snippet> commands() {
    return shellBlocks().flatMap(block -> block.replace(" # .*|\\\\\\n", " ").find(COMMAND));
  }

  static Stream<Snippet> mentions() {
    return Manual.inlineCode().flatMap(code -> code.replace("\\n", " ").find(COMMAND));
  }

  @ParameterizedTest
  @MethodSource("shellBlocks")
  void aShellBlockIsValidBash(Snippet block) throws IOException, InterruptedException {
    block.assertAcceptedBy("bash", "-n");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aCommandInABlockIsComplete(Snippet command) {
    assertThat(errors(command)).as("%s", command).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("mentions")
  void aCommandInASentenceMayOnlyOmitArguments(Snippet command) {
    assertThat(errors(command))
        .as("%s", command)
        .allMatch(
            error ->
                error instanceof MissingParameterException
                    || error.getMessage().equals("Missing required subcommand"));
  }

  @Test
  void scriptsAndExamplesThatAreNamedExist() {
    assertThat(
            Stream.concat(shellBlocks(), Manual.inlineCode())
                .flatMap(
                    code ->
                        code.find(
                            "(?<![\\w/.-])(?:\\./)?((?:dev|lib|services/console|examples|charts|\\.ci)/[\\w./-]+)")))
        .isNotEmpty()
        .filteredOn(path -> !Files.exists(Manual.ROOT.resolve(path.text())))
        .isEmpty();
  }

  private static List<Exception> errors(Snippet command) {
    var words =
        command.find(WORD).map(word -> word.text().replaceAll("[\"']", "")).toArray(String[]::new);
    var line = Main.commandLine(words);
    collectErrors(line);
    var errors = new ArrayList<Exception>();
    for (var result = line.parseArgs(words); result != null; result = result.subcommand()) {
      errors.addAll(result.errors());
      assertThat(result.unmatched()).as("%s", command).isEmpty();
    }
    return errors;
  }

  private static void collectErrors(CommandLine line) {
    line.getCommandSpec().parser().collectErrors(true);
    line.getSubcommands().values().forEach(CommandsTest::collectErrors);
  }
}
