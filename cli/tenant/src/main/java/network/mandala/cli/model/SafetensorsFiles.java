package network.mandala.cli.model;

import static network.mandala.registry.artifact.SafetensorsParts.CONFIG;
import static network.mandala.registry.artifact.SafetensorsParts.INDEX;
import static network.mandala.registry.artifact.SafetensorsParts.WEIGHTS;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.runner.Backend;
import network.mandala.http.Json;
import network.mandala.model.SafetensorsModel;
import network.mandala.registry.artifact.ModelParts;
import network.mandala.registry.artifact.SafetensorsParts;
import network.mandala.terminal.Failure;

/** Finds the files of a model for vLLM. */
final class SafetensorsFiles {
  private static final String PART = "\\w[\\w.-]{0,80}\\.safetensors";
  private static final int MAX_PARTS = 500;

  private SafetensorsFiles() {}

  /**
   * @param given the model's folder, or weights in it
   */
  static ModelFiles find(Path given) {
    var whole = given.toAbsolutePath().normalize();
    var folder =
        Files.isRegularFile(whole) && whole.toString().endsWith(".safetensors")
            ? whole.getParent()
            : whole;
    if (!Files.isDirectory(folder)) {
      throw new Failure(
          "%s is not a folder: vLLM needs one with %s and safetensors files"
              .formatted(given, CONFIG));
    }
    try {
      return in(folder, name -> Optional.of(folder.resolve(name)).filter(Files::isRegularFile));
    } catch (IOException e) {
      throw new Failure("cannot read " + folder + ": " + e.getMessage(), e);
    }
  }

  /** Asks for the weights last, because they may be downloaded. */
  static ModelFiles in(Path named, ModelParts.Folder<IOException> folder) throws IOException {
    var files = SafetensorsParts.besideWeights(folder);
    if (!files.containsKey(CONFIG)) {
      throw missing(named, CONFIG);
    }
    var index = folder.find(INDEX);
    index.ifPresent(file -> files.put(INDEX, file));
    var parts = index.isPresent() ? parts(named, index.get()) : List.of(WEIGHTS);
    for (var part : parts.reversed()) {
      files.putFirst(part, folder.find(part).orElseThrow(() -> missing(named, part)));
    }
    return new ModelFiles(Backend.VLLM, named, files);
  }

  static SafetensorsModel read(ModelFiles model) throws IOException {
    var files = model.files();
    return SafetensorsModel.read(
        files.get(CONFIG),
        files.keySet().stream().filter(name -> name.matches(PART)).map(files::get).toList());
  }

  private static List<String> parts(Path named, Path index) throws IOException {
    try {
      var parts =
          Json.PLAIN
              .readTree(index.toFile())
              .path("weight_map")
              .valueStream()
              .map(JsonNode::asText)
              .distinct()
              .sorted()
              .toList();
      if (parts.isEmpty()
          || parts.size() > MAX_PARTS
          || !parts.stream().allMatch(part -> part.matches(PART))) {
        throw new Failure(
            "the %s of %s must name 1 to %d safetensors files beside it"
                .formatted(INDEX, named, MAX_PARTS));
      }
      return parts;
    } catch (JsonProcessingException e) {
      throw new Failure("the %s of %s is not JSON: get it again".formatted(INDEX, named), e);
    }
  }

  private static Failure missing(Path named, String file) {
    return new Failure(
        "%s has no %s: vLLM needs a whole model with safetensors weights".formatted(named, file));
  }
}
