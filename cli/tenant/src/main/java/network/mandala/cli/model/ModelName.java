package network.mandala.cli.model;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import network.mandala.terminal.Failure;

/** What a model is called in a registry. Pure. */
final class ModelName {
  private static final int LONGEST = 100;
  private static final Pattern FORM = Pattern.compile("[a-z0-9]+([._-][a-z0-9]+)*");

  /** An agent may be called models: these are its own repositories. */
  private static final Set<String> TAKEN = Set.of("source", "frontend");

  private ModelName() {}

  /** Made of the name of a file: {@code Llama-3.2 1B.Q4_K_M.gguf} is llama-3.2-1b.q4-k-m. */
  static String of(Path file) {
    var name =
        file.getFileName()
            .toString()
            .toLowerCase(Locale.ROOT)
            .replaceFirst("\\.(gguf|onnx)$", "")
            .replaceAll("[^a-z0-9.]+", "-")
            .replaceAll("[-.]*\\.[-.]*", ".")
            .replaceAll("^[-.]+|[-.]+$", "");
    return require(name);
  }

  static String require(String name) {
    if (name.length() > LONGEST || !FORM.matcher(name).matches() || TAKEN.contains(name)) {
      throw new Failure(
          "a model cannot be called '%s' in the registry: name it with --name, in lower case letters, digits, '-' and '.'"
              .formatted(name));
    }
    return name;
  }
}
