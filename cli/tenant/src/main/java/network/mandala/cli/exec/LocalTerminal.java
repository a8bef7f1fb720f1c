package network.mandala.cli.exec;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.tenant.api.exec.TerminalSize;
import network.mandala.terminal.AtExit;

/**
 * The terminal that a person sits at. While it is raw, each key goes where the command runs, Ctrl-C
 * too, and is shown by that side alone.
 */
final class LocalTerminal implements AutoCloseable {
  private final AtExit restored;

  private LocalTerminal(String before) {
    this.restored = new AtExit(() -> stty(before));
  }

  /** Whether a person reads the output and types the input. */
  static boolean isThere() {
    var console = System.console();
    return console != null && console.isTerminal();
  }

  /** Makes it raw until it is closed; empty where there is none. */
  static Optional<LocalTerminal> raw() {
    if (!isThere()) {
      return Optional.empty();
    }
    var before = stty("-g");
    if (before.isEmpty()) {
      return Optional.empty();
    }
    var terminal = new LocalTerminal(before.get());
    stty("raw", "-echo");
    return Optional.of(terminal);
  }

  /** Empty where nobody knows. */
  Optional<TerminalSize> size() {
    return stty("size").flatMap(LocalTerminal::parse);
  }

  /**
   * @param size rows and columns, as stty says it; 0 where they are not known
   */
  static Optional<TerminalSize> parse(String size) {
    return size.matches("[1-9]\\d{0,3} [1-9]\\d{0,3}")
        ? Optional.of(
            new TerminalSize(
                Integer.parseInt(size.split(" ")[1]), Integer.parseInt(size.split(" ")[0])))
        : Optional.empty();
  }

  @Override
  public void close() {
    restored.close();
  }

  /** Empty if it cannot be done here. */
  private static Optional<String> stty(String... arguments) {
    var command = new ArrayList<>(List.of("stty"));
    command.addAll(List.of(arguments));
    try {
      var process =
          new ProcessBuilder(command)
              .redirectInput(Redirect.INHERIT)
              .redirectError(Redirect.DISCARD)
              .start();
      var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() == 0 ? Optional.of(said.strip()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
