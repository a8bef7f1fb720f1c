package network.mandala.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import network.mandala.http.Json;

/**
 * What the files of a model in Hugging Face's layout say of it.
 *
 * @param sizeBytes of the weights
 */
public record SafetensorsModel(String architecture, long sizeBytes) {

  /**
   * @throws InvalidModel if a file is not what its name says, such as a pointer of Git LFS
   */
  public static SafetensorsModel read(Path config, List<Path> weights) throws IOException {
    long size = 0;
    for (var file : weights) {
      try (var channel = FileChannel.open(file);
          var arena = Arena.ofConfined()) {
        new Safetensors(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena))
            .requireWhole();
        size += channel.size();
      }
    }
    try {
      var type = Json.PLAIN.readTree(config.toFile()).path("model_type").asText();
      if (!type.matches("[\\w.-]{1,100}")) {
        throw new InvalidModel("its config.json names no model_type");
      }
      return new SafetensorsModel(type, size);
    } catch (JsonProcessingException e) {
      throw new InvalidModel("its config.json is not JSON");
    }
  }
}
