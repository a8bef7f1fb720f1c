package network.mandala.bridge.v2;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Optional;
import network.mandala.bridge.exec.ExecInput;
import network.mandala.tenant.api.exec.TerminalSize;
import network.mandala.tenant.api.schema.Omittable;

/** The bodies of exec requests. */
final class ExecFields {
  private static final int MAX_WORDS = 1000;
  private static final int MAX_COMMAND = 64 << 10;

  private ExecFields() {}

  record NewCommand(
      @Omittable("Program and arguments, at most 65536 characters. Default: a shell.")
          @Size(max = MAX_WORDS)
          List<String> command,
      @Omittable("Default: the newest ready pod.") @Size(max = 253) String pod,
      @Omittable("Allocate a terminal of this size; errors are then part of the output.")
          TerminalSize terminal,
      @Omittable("Keep standard input open. Default false.") boolean inputFollows,
      @Omittable("Initial standard input.") byte[] input) {
    ExecInput firstInput() {
      return new ExecInput(input, !inputFollows, Optional.ofNullable(terminal));
    }
  }

  record CommandInput(
      @Omittable byte[] input,
      @Omittable("Close standard input.") boolean last,
      @Omittable("New terminal size.") TerminalSize terminal) {
    ExecInput toInput() {
      return new ExecInput(input, last, Optional.ofNullable(terminal));
    }
  }

  static NewCommand wanted(Fields<NewCommand> in) {
    checkCommand(in);
    return in.read();
  }

  private static void checkCommand(Fields<NewCommand> in) {
    var value = in.value("command");
    var words = value.valueStream().map(JsonNode::asText).toList();
    boolean isFine =
        value.isArray()
            && value.valueStream().allMatch(JsonNode::isTextual)
            && words.size() <= MAX_WORDS
            && words.stream().mapToInt(String::length).sum() <= MAX_COMMAND
            && words.stream().noneMatch(word -> word.indexOf(0) >= 0)
            && (words.isEmpty() || !words.getFirst().isBlank());
    if (!value.isMissingNode() && !isFine) {
      in.wrong(
          "command",
          ("must list the program and its arguments: at most %d strings and %d characters "
                  + "in total")
              .formatted(MAX_WORDS, MAX_COMMAND));
    }
  }
}
