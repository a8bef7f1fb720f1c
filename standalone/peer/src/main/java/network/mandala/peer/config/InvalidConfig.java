package network.mandala.peer.config;

import java.util.List;
import network.mandala.text.PlainText;

/** The settings cannot be used. The message has one line for each problem. */
public final class InvalidConfig extends RuntimeException {
  InvalidConfig(List<String> problems) {
    super(String.join("\n", problems.stream().map(PlainText::line).toList()));
  }

  InvalidConfig(String problem) {
    this(List.of(problem));
  }
}
