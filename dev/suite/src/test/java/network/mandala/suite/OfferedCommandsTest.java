package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What was offered once is still there. The list only grows. */
class OfferedCommandsTest {
  @Test
  void everyCommandKeepsItsOptions() throws IOException {
    var mandala = CheckoutMain.commandLine();

    for (var line : Files.readAllLines(Path.of("src/test/resources/offered-commands.txt"))) {
      var command = mandala;
      for (var word : line.split(" ", -1)) {
        if (word.startsWith("-")) {
          assertThat(command.getCommandSpec().optionsMap().keySet()).as(line).contains(word);
        } else {
          assertThat(command.getSubcommands().keySet()).as(line).contains(word);
          command = command.getSubcommands().get(word);
          // As picocli does before it parses.
          var transformer = command.getCommandSpec().modelTransformer();
          if (transformer != null) {
            transformer.transform(command.getCommandSpec());
          }
        }
      }
    }
  }
}
