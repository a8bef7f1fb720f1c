package network.mandala.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.terminal.Failure;

/** Asks Git about a checkout. */
final class Git {
  private Git() {}

  /** Returns nothing if Git is missing or fails, as it does in an unpacked source archive. */
  static Optional<String> ask(Path checkout, String... arguments) {
    var command = Stream.concat(Stream.of("git", "--no-optional-locks"), Stream.of(arguments));
    try {
      var process =
          new ProcessBuilder(command.toList())
              .directory(checkout.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (var output = process.inputReader(StandardCharsets.UTF_8)) {
        var text = output.readAllAsString();
        return process.waitFor() == 0 ? Optional.of(text) : Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("reading the state of the checkout was interrupted", e);
    }
  }
}
