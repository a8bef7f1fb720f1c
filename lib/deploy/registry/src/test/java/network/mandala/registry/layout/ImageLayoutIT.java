package network.mandala.registry.layout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import network.mandala.registry.Digest;
import network.mandala.registry.LocalRegistry;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.RegistryClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ImageLayoutIT {
  @RegisterExtension static final LocalRegistry SOURCE = LocalRegistry.open();
  @RegisterExtension static final LocalRegistry TARGET = LocalRegistry.withPassword();

  private static final byte[] LAYER = "a layer".getBytes(UTF_8);

  @TempDir Path folder;

  @Test
  void anIndexKeepsItsDigestAndASharedLayerIsUploadedOnce() throws IOException {
    try (var source = SOURCE.client();
        var target = TARGET.client(LocalRegistry.OWNER)) {
      var image = image(source, "copy/app");
      var index =
          source.pushManifest(
              SOURCE.reference("copy/app:all"),
              Manifest.INDEX,
              """
              { "schemaVersion": 2, "mediaType": "%s",
                "manifests": [{"mediaType": "%s", "digest": "%s", "size": %d}] }
              """
                  .formatted(Manifest.INDEX, Manifest.IMAGE, Digest.of(image), image.length)
                  .getBytes(UTF_8));
      var saved = ImageLayout.create(folder);
      saved.pull(source, SOURCE.reference("copy/app:all"));
      saved.save();

      var loaded = ImageLayout.load(folder);
      loaded.verify();
      var descriptor = loaded.images().get(SOURCE.reference("copy/app:all"));
      var push = loaded.pushTo(target, Progress.SILENT);
      push.push(descriptor, TARGET.reference("one:1"));
      push.push(descriptor, TARGET.reference("two:1"));

      assertThat(target.manifest(TARGET.reference("two:1")).digest()).isEqualTo(index);
      assertThat(target.hasBlob("two", Digest.of(LAYER))).isTrue();
      assertThat(TARGET.requestsSince(0))
          .anyMatch(r -> r.startsWith("PUT /v2/one/blobs/"))
          .noneMatch(r -> r.startsWith("PUT /v2/two/blobs/"));
    }
  }

  @Test
  void aDamagedOrMissingLayerIsNamed() throws IOException {
    try (var source = SOURCE.client()) {
      image(source, "damage/app");
      var layout = ImageLayout.create(folder);
      layout.pull(source, SOURCE.reference("damage/app:1"));
      var layer = folder.resolve(Descriptors.path(Digest.of(LAYER)));

      Files.writeString(layer, "a lAyer");
      assertThatThrownBy(layout::verify).hasMessage(layer + " is damaged");
      Files.delete(layer);
      assertThatThrownBy(layout::verify).hasMessage(layer + " is missing");
    }
  }

  @Test
  void anImageThatCouldNotBePushedAgainIsNotAdded() throws IOException {
    try (var source = SOURCE.client()) {
      var wrong =
          new String(image(source, "wrong/app"), UTF_8).replace("\"size\": 7", "\"size\": 70");
      source.pushManifest(SOURCE.reference("wrong/app:2"), Manifest.IMAGE, wrong.getBytes(UTF_8));
      var layout = ImageLayout.create(folder);

      assertThatThrownBy(() -> layout.pull(source, SOURCE.reference("wrong/app:2")))
          .hasMessageContaining("wrong size");
      assertThat(layout.images()).isEmpty();
    }
  }

  /** Pages of tags have gaps where storage sorts its keys as S3 does, which SeaweedFS does not. */
  @Test
  void tagsAreAskedForWithoutPages() {
    try (var source = SOURCE.client()) {
      source.tags("whole/app");
      // The registry logs a request after its answer, so the test does not read the log at once.
      image(source, "whole/app");

      assertThat(SOURCE.requestsSince(0)).contains("GET /v2/whole/app/tags/list 404");
    }
  }

  @Test
  void listsLongerThanAPageAreReadWhole() {
    try (var source = SOURCE.client()) {
      var names = IntStream.range(0, 105).mapToObj(n -> "many/app-" + n).toList();
      names.forEach(name -> image(source, name));

      assertThat(source.repositories()).containsAll(names).doesNotHaveDuplicates();
      assertThat(source.tags("many/app-7")).containsExactly("1");
      assertThat(source.tags("many/none")).isEmpty();
    }
  }

  private static byte[] image(RegistryClient registry, String repository) {
    var manifest =
        """
        {"schemaVersion": 2, "mediaType": "%s",
         "config": {"mediaType": "application/vnd.oci.image.config.v1+json", "digest": "%s", "size": 2},
         "layers": [{"mediaType": "application/vnd.oci.image.layer.v1.tar", "digest": "%s", "size": %d}]}
        """
            .formatted(
                Manifest.IMAGE,
                registry.pushBlob(repository, "{}".getBytes(UTF_8)),
                registry.pushBlob(repository, LAYER),
                LAYER.length)
            .getBytes(UTF_8);
    registry.pushManifest(SOURCE.reference(repository + ":1"), Manifest.IMAGE, manifest);
    return manifest;
  }
}
