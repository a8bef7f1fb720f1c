package network.mandala.bridge.v2;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import network.mandala.bridge.exec.ExecInput;
import network.mandala.tenant.api.exec.TerminalSize;

/** Parses the bodies of exec requests. */
final class ExecFields {
  private static final int MAX_NAME = 253;
  private static final int MAX_WORDS = 1000;
  private static final int MAX_COMMAND = 64 << 10;

  private ExecFields() {}

  /**
   * A command that is to run.
   *
   * @param words none: a shell
   * @param pod empty: any that is ready
   */
  record Wanted(List<String> words, Optional<String> pod, ExecInput input) {}

  static Wanted wanted(ObjectNode body) {
    var in = new Fields(body);
    var words = words(in);
    var pod = in.text("pod", MAX_NAME);
    var terminal = terminal(in);
    boolean follows = flag(in, "inputFollows");
    var input = new ExecInput(bytes(in), !follows, terminal);
    in.failIfAnythingIsWrong();
    return new Wanted(words, pod, input);
  }

  static ExecInput input(ObjectNode body) {
    var in = new Fields(body);
    var input = new ExecInput(bytes(in), flag(in, "last"), terminal(in));
    in.failIfAnythingIsWrong();
    return input;
  }

  private static List<String> words(Fields in) {
    var value = in.value("command");
    if (value.isMissingNode()) {
      return List.of();
    }
    var words = value.valueStream().map(JsonNode::asText).toList();
    boolean isFine =
        value.isArray()
            && value.valueStream().allMatch(JsonNode::isTextual)
            && words.size() <= MAX_WORDS
            && words.stream().mapToInt(String::length).sum() <= MAX_COMMAND
            && words.stream().noneMatch(word -> word.indexOf(0) >= 0)
            && (words.isEmpty() || !words.getFirst().isBlank());
    if (!isFine) {
      in.wrong(
          "command",
          ("must list the program and its arguments: at most %d strings and %d characters "
                  + "in total")
              .formatted(MAX_WORDS, MAX_COMMAND));
      return List.of();
    }
    return words;
  }

  private static byte[] bytes(Fields in) {
    var value = in.value("input");
    try {
      if (value.isMissingNode() || value.isTextual()) {
        return Base64.getDecoder().decode(value.asText());
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    in.wrong("input", "must be Base64");
    return new byte[0];
  }

  private static boolean flag(Fields in, String name) {
    var value = in.value(name);
    if (!value.isMissingNode() && !value.isBoolean()) {
      in.wrong(name, "must be true or false");
    }
    return value.asBoolean();
  }

  private static Optional<TerminalSize> terminal(Fields in) {
    var value = in.value("terminal");
    if (value.isMissingNode()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new TerminalSize(value.path("columns").asInt(), value.path("rows").asInt()));
    } catch (IllegalArgumentException e) {
      in.wrong("terminal", "must have columns and rows: " + e.getMessage());
      return Optional.empty();
    }
  }
}
