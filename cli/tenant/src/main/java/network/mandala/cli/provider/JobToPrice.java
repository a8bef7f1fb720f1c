package network.mandala.cli.provider;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mandala.network.job.JobRequest;
import network.mandala.terminal.Failure;

/** What the price of an InferenceJob depends on. */
record JobToPrice(String model, int inputBytes, int maxTokens) {
  private static final int MAX_FILE_BYTES = 4 << 20;
  private static final int MAX_TOKENS = 1 << 24;

  /** Empty unless the file holds one InferenceJob and nothing else. */
  static Optional<JobToPrice> find(Path path) {
    var documents = documents(path);
    if (documents.size() != 1
        || !documents.getFirst().path("kind").asText().equals("InferenceJob")) {
      return Optional.empty();
    }
    var spec = documents.getFirst().path("spec");
    var model = spec.path("model").asText();
    var text = spec.at("/input/text");
    if (model.isEmpty() || !text.isTextual()) {
      throw new Failure(
          path + ": to be priced, an InferenceJob needs spec.model and spec.input.text");
    }
    var tokens = spec.path("maxTokens");
    if (!tokens.isMissingNode()
        && (!tokens.isInt() || tokens.asInt() < 1 || tokens.asInt() > MAX_TOKENS)) {
      throw new Failure(path + ": spec.maxTokens must be 1 to " + MAX_TOKENS);
    }
    return Optional.of(
        new JobToPrice(
            model,
            text.asText().getBytes(StandardCharsets.UTF_8).length,
            tokens.asInt(JobRequest.DEFAULT_MAX_TOKENS)));
  }

  /** Empty for what cannot be read: the reader of Agents says why. */
  private static List<JsonNode> documents(Path path) {
    try {
      if (!Files.isRegularFile(path) || Files.size(path) > MAX_FILE_BYTES) {
        return List.of();
      }
      try (var values =
          new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(path.toFile())) {
        return values.readAll();
      }
    } catch (IOException _) {
      return List.of();
    }
  }
}
