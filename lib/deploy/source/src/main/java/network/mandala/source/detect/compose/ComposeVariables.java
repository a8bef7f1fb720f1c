package network.mandala.source.detect.compose;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.Addresses;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ReaderInput;
import network.mandala.source.detect.compose.model.ComposePaths;
import network.mandala.source.detect.compose.model.Variables;
import network.mandala.source.detect.variable.ExampleVariables;
import network.mandala.source.detect.variable.SecretNames;

/**
 * The variables around a Compose file. Secrets in its env files are never taken: they would be
 * readable in the Agent.
 */
record ComposeVariables(ReaderInput input, Facts.Builder found) implements Variables {

  @Override
  public Optional<String> given(String name) {
    var given = input.stated().given();
    if (given.secrets().contains(name)) {
      return Optional.of(Facts.reference(name));
    }
    var ofShell = Map.of("PWD", ".", "HOME", "~", "COMPOSE_PROJECT_NAME", input.name());
    return Optional.ofNullable(given.variables().getOrDefault(name, ofShell.get(name)));
  }

  @Override
  public String required(String name) {
    return found.require(name);
  }

  @Override
  public String unset(String name) {
    if (SecretNames.canBeGenerated(name)) {
      return required(name);
    }
    found.optional.add(name);
    return "";
  }

  @Override
  public String ofFile(String name, String value) {
    if (value.matches("\\$\\{\\{\\w+}}")) {
      return value;
    }
    if (value.startsWith("# ") && SecretNames.isSecret(name, value)) {
      // After a blank value, Compose would take a comment for the value.
      found.optional.add(name);
      return "";
    }
    var open = Addresses.withoutLogin(value);
    found.ofEnvFiles.add(Map.entry(name, open));
    return SecretNames.isSecret(name, value) && !Addresses.isLocalDatabase(value)
        ? required(name)
        : open;
  }

  /** A missing file is meant to be a copy of its example. */
  @Override
  public Optional<String> exampleOf(String path) {
    var folder = ComposePaths.folderOf(path);
    var name = SourcePaths.name(path);
    return Stream.of("example", "sample", "template", "dist", "default", "TEMPLATE")
        .flatMap(
            word ->
                Stream.of(
                    name + "." + word,
                    name + "_" + word,
                    name + "-" + word,
                    name.replaceFirst("(\\.\\w+)$", "." + word + "$1"),
                    name.replaceFirst("(\\.\\w+)$", "-" + word + "$1"),
                    name.replaceFirst("^\\.", word + ".")))
        .map(example -> SourcePaths.resolve(folder, example))
        .filter(input.files()::has)
        .findFirst();
  }

  @Override
  public Optional<String> ofExample(String name, String line) {
    // After a blank value, Compose would take a comment for the value.
    var value = line.startsWith("# ") ? "" : line;
    if (Addresses.isLocalDatabase(value)
        || !ExampleVariables.needsValue(name, value)
        || (SecretNames.canBeGenerated(name) && !value.isEmpty())
        || (input.hasThirdRules()
            && !value.isEmpty()
            && name.matches("(DB|DATABASE|POSTGRES)_PASS(WORD)?"))) {
      return Optional.of(value);
    }
    found.optional.add(name);
    return Optional.empty();
  }
}
