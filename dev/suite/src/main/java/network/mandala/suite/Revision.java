package network.mandala.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.terminal.Failure;

/**
 * What Git says of a checkout. Results are kept by the tree, so a reworded commit keeps them.
 *
 * @param commit empty where Git knows none
 * @param tree the hash of the commit's files; empty if the checkout's files differ from them
 */
record Revision(String commit, String tree) {
  static Revision load(Path checkout) {
    var hashes = git(checkout, "rev-parse", "HEAD", "HEAD^{tree}").orElse(List.of("", ""));
    var changes = git(checkout, "status", "--porcelain", "--untracked-files=normal");
    boolean isClean = changes.filter(List::isEmpty).isPresent();
    return new Revision(hashes.getFirst(), isClean ? hashes.getLast() : "");
  }

  boolean isClean() {
    return !tree.isEmpty();
  }

  String describe() {
    if (commit.isEmpty()) {
      return "no commit: Git cannot read this checkout";
    }
    return commit.substring(0, 8) + (isClean() ? "" : " with uncommitted changes");
  }

  /** Returns nothing if Git is missing or fails, as it does in an unpacked source archive. */
  private static Optional<List<String>> git(Path checkout, String... arguments) {
    var command = Stream.concat(Stream.of("git", "--no-optional-locks"), Stream.of(arguments));
    try {
      var process =
          new ProcessBuilder(command.toList())
              .directory(checkout.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (var output = process.inputReader(StandardCharsets.UTF_8)) {
        var lines = output.readAllLines();
        return process.waitFor() == 0 ? Optional.of(lines) : Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("reading the state of the checkout was interrupted", e);
    }
  }
}
