package network.mandala.registry.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mandala.registry.LocalRegistry;
import network.mandala.registry.Progress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ModelStoreIT {
  @RegisterExtension static final LocalRegistry REGISTRY = LocalRegistry.withTokens();

  @TempDir Path folder;

  @Test
  void aModelIsALayerOfAnImageAndUploadedOnce() throws IOException {
    var file = Files.writeString(folder.resolve("a"), "a model");
    var copy = Files.copy(file, folder.resolve("b"));
    var repository = REGISTRY.reference("demo/models/same");
    try (var client = REGISTRY.client()) {
      var store = new ModelStore(client);
      var first = store.push(layer(file), repository, Progress.SILENT);
      int before = REGISTRY.requestCount();
      var second = store.push(layer(copy), repository, Progress.SILENT);

      assertThat(second).isEqualTo(first);
      assertThat(REGISTRY.requestsSince(before))
          .noneMatch(request -> request.contains("/blobs/uploads/"));
      var manifest = client.manifest(first).json();
      assertThat(manifest.path("layers")).hasSize(1);
      assertThat(manifest.at("/layers/0/mediaType").asText())
          .isEqualTo("application/vnd.oci.image.layer.v1.tar");
      assertThat(manifest.at("/layers/0/digest").asText()).isEqualTo(layer(file).digest().value());
    }
  }

  private static ModelLayer layer(Path file) throws IOException {
    return ModelLayer.of(new LinkedHashMap<>(Map.of("model.gguf", file)));
  }
}
