package network.mandala.operator.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mandala.operator.registry.RegistryGrants;
import network.mandala.operator.registry.TokenKey;
import network.mandala.operator.testing.TestKeys;
import network.mandala.registry.Digest;
import network.mandala.registry.LocalRegistry;
import network.mandala.registry.Manifest;
import network.mandala.registry.Reference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Two real registries: the one that a release is in, and the installation's. */
class ProviderImagesIT {
  @RegisterExtension static final LocalRegistry OUTSIDE = LocalRegistry.open();
  @RegisterExtension static final LocalRegistry INSIDE = LocalRegistry.open();

  private static final int LAYER_BYTES = 3 << 20;

  @TempDir private static Path folder;
  private static InstallationRegistry installation;

  @BeforeAll
  static void install() throws IOException {
    TestKeys.write(folder);
    var key = TokenKey.load(folder.resolve("tls.key"), folder.resolve("tls.crt"));
    var grants = new RegistryGrants(key, "mandala", "r", _ -> Optional.empty(), Clock.systemUTC());
    installation = new InstallationRegistry(INSIDE.host(), true, null, grants, "amd64");
  }

  @Test
  void anImageIsCopiedOnceAndCanThenBeABase() throws IOException {
    var image = OUTSIDE.reference("release/runner:1");
    push(image, 'a');

    var copy = provide(image);
    int requests = OUTSIDE.requestCount();

    assertThat(provide(image)).isEqualTo(copy);
    assertThat(OUTSIDE.requestsSince(requests)).noneMatch(it -> it.contains("/manifests/"));
    assertThat(copy.toString()).startsWith(INSIDE.host() + "/mandala/copies/runner:");
    try (var registry = INSIDE.client()) {
      var base = BaseImage.mount(registry, copy, "amd64", INSIDE.reference("demo/model"), folder);
      assertThat(base.layers()).containsExactly(layer('a'));
    }
  }

  @Test
  void ofAnIndexOnlyTheNodesArchitectureIsCopied() {
    var image = OUTSIDE.reference("release/python:1");
    var entry =
        "{\"mediaType\": \"%s\", \"digest\": \"%s\", \"size\": %d, \"platform\": {\"os\": \"linux\", \"architecture\": \"%s\"}}";
    var arm = push(image.with("arm"), 'b');
    var amd = push(image.with("amd"), 'c');
    var index =
        "{\"schemaVersion\": 2, \"manifests\": [%s, %s]}"
            .formatted(
                entry.formatted(Manifest.IMAGE, arm.digest(), arm.size(), "arm64"),
                entry.formatted(Manifest.IMAGE, amd.digest(), amd.size(), "amd64"));

    try (var outside = OUTSIDE.client();
        var inside = INSIDE.client()) {
      outside.pushManifest(image, Manifest.INDEX, index.getBytes(UTF_8));

      assertThat(inside.manifest(provide(image)).digest()).isEqualTo(amd.digest());
    }
  }

  @Test
  void anImageThatTheProviderDidNotNameIsNotFetched() {
    var image = OUTSIDE.reference("tenant/own:1");
    var images = new ProviderImages(installation, Set.of(), _ -> OUTSIDE.client());

    assertThat(images.provide(image.toString())).isEqualTo(image);
    assertThat(OUTSIDE.requestsSince(0)).noneMatch(it -> it.contains("tenant/own"));
  }

  @Test
  void aLostLayerNamesTheImageAndLeavesNoTag() throws IOException {
    var image = OUTSIDE.reference("release/damaged:1");
    push(image, 'd');
    Files.delete(OUTSIDE.storedBlob(layer('d').digest()));

    assertThatThrownBy(() -> provide(image))
        .hasMessageContainingAll(image + " cannot be copied", "is not in the registry");
    try (var inside = INSIDE.client()) {
      assertThat(inside.tags("mandala/copies/damaged")).isEmpty();
    }
  }

  private static Reference provide(Reference image) {
    return new ProviderImages(installation, Set.of(image.toString()), _ -> OUTSIDE.client())
        .provide(image.toString());
  }

  private static Manifest push(Reference image, char fill) {
    var layers = List.of(layer(fill));
    var config = ImageManifest.config("amd64", 1000, "/", "/runner", layers);
    try (var registry = OUTSIDE.client()) {
      registry.pushBlob(image.repository(), content(fill));
      registry.pushBlob(image.repository(), config);
      registry.pushManifest(image, Manifest.IMAGE, ImageManifest.manifest(config, layers));
      return registry.manifest(image);
    }
  }

  private static ImageManifest.Layer layer(char fill) {
    return ImageManifest.Layer.plain(Digest.of(content(fill)), LAYER_BYTES);
  }

  private static byte[] content(char fill) {
    return String.valueOf(fill).repeat(LAYER_BYTES).getBytes(UTF_8);
  }
}
