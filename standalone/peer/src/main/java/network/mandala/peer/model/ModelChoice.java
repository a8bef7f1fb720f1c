package network.mandala.peer.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mandala.model.InvalidModel;
import network.mandala.model.ModelFile;
import network.mandala.peer.config.PeerConfig;
import network.mandala.peer.config.Setting;
import network.mandala.terminal.Failure;

/**
 * A model file whose header has been checked.
 *
 * @param name on the network
 * @param contextLength the configured one, or the model's if that is less
 */
public record ModelChoice(String name, Path file, ModelFile header, int contextLength) {
  /**
   * Empty if the default file is missing: such a peer only relays messages.
   *
   * @throws Failure if the file cannot be served
   */
  public static Optional<ModelChoice> load(PeerConfig config) {
    var file = config.findPath(Setting.MODEL_PATH).orElseThrow();
    if (config.isDefault(Setting.MODEL_PATH) && !Files.exists(file)) {
      return Optional.empty();
    }
    var header = header(file);
    requireServable(file, header, config.number(Setting.MAX_PARAMETERS));
    int limit = config.count(Setting.MAX_CONTEXT_LENGTH);
    return Optional.of(
        new ModelChoice(
            config.find(Setting.MODEL_NAME).orElseGet(() -> nameOf(file)),
            file.toAbsolutePath().normalize(),
            header,
            header.contextWindow() > 0 ? Math.min(limit, header.contextWindow()) : limit));
  }

  private static ModelFile header(Path file) {
    if (!Files.isRegularFile(file)) {
      throw ModelProblem.of(
          "there is no file %s\nName a GGUF file with --model, or create a test model with: mvp-node test-model"
              .formatted(file));
    }
    try {
      return ModelFile.read(file);
    } catch (InvalidModel e) {
      throw ModelProblem.of("Invalid model format\n%s: %s.".formatted(file, e.getMessage()));
    } catch (IOException e) {
      throw ModelProblem.of("%s cannot be read; check its permissions".formatted(file));
    }
  }

  private static void requireServable(Path file, ModelFile header, long maxParameters) {
    if (header.parameters() > maxParameters) {
      throw ModelProblem.of(
          "%s has %d parameters, and the limit is %d\nUse a smaller model, or raise --max-parameters."
              .formatted(file, header.parameters(), maxParameters));
    }
    if (header.embeds()) {
      throw ModelProblem.of(
          "%s makes embeddings only\nUse a model that generates text.".formatted(file));
    }
  }

  private static String nameOf(Path file) {
    var name = file.getFileName().toString().replaceFirst("(?i)\\.gguf$", "");
    var rule = Setting.MODEL_NAME.rule();
    if (!rule.accepts().test(name)) {
      throw ModelProblem.of(
          "the name of %s cannot be the model's name\nGive it one with --model-name: %s."
              .formatted(file, rule.expected()));
    }
    return name;
  }
}
