package network.mandala.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mandala.identity.Sha256;
import network.mandala.terminal.Failure;

/** The files of a checkout that Git does not ignore, whether they are committed or not. */
final class CheckoutFiles {
  private final Map<String, String> texts;
  private final Set<String> executables;
  private final Map<String, String> hashes = new HashMap<>();

  CheckoutFiles(Map<String, String> texts, Set<String> executables) {
    this.texts = new TreeMap<>(texts);
    this.executables = executables;
  }

  /** Returns nothing where Git cannot list them. */
  static Optional<CheckoutFiles> load(Path checkout) {
    return Git.ask(checkout, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
        .map(list -> load(checkout, list.split("\0")));
  }

  private static CheckoutFiles load(Path checkout, String[] paths) {
    var texts = new HashMap<String, String>();
    for (var path : paths) {
      var file = checkout.resolve(path);
      try {
        if (Files.isRegularFile(file)) {
          texts.put(path, Files.readString(file, ISO_8859_1));
        }
      } catch (IOException e) {
        throw new Failure("%s cannot be read: %s".formatted(file, e), e);
      }
    }
    return new CheckoutFiles(
        texts,
        texts.keySet().stream()
            .filter(path -> Files.isExecutable(checkout.resolve(path)))
            .collect(Collectors.toSet()));
  }

  /** They are sorted, and relative to the checkout. */
  Set<String> paths() {
    return texts.keySet();
  }

  /** Returns one character for each byte, and none for a file that does not exist. */
  String text(String path) {
    return texts.getOrDefault(path, "");
  }

  /** Returns one hash of a heading and of these files' paths, modes and contents. */
  String hash(String heading, Collection<String> paths) {
    var lines = new StringBuilder(heading);
    for (var path : paths) {
      var content = hashes.computeIfAbsent(path, _ -> Sha256.hex(text(path)));
      lines.append('\n').append(content).append(executables.contains(path)).append(path);
    }
    return Sha256.hex(lines.toString());
  }
}
