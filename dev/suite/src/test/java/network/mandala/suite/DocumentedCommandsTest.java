package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DocumentedCommandsTest {

  private static final Pattern COMMAND = Pattern.compile("mandala ((?:test|package)\\b[^`#\\n]*)");

  @Test
  void theDocumentedWaysToTestAndPackageAreAccepted() throws IOException {
    var pages =
        Files.readString(Path.of("../../README.md"))
            + Files.readString(Path.of("../../CONTRIBUTING.md"))
            + Files.readString(Path.of("../../tests/README.md"));

    assertThat(
            COMMAND.matcher(pages).results().map(match -> match.group(1).strip().split(" +", -1)))
        .isNotEmpty()
        .allSatisfy(
            words ->
                assertThat(CheckoutMain.commandLine(words).parseArgs(words).hasSubcommand())
                    .isTrue());
  }
}
