package network.mandala.builder;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.registry.artifact.LayerWriter;

/**
 * A name and a home for the user that programs run as. Public language images know no such user, so
 * that libraries fail to look it up, or to write their caches.
 */
final class UserLayer {
  private static final String HOME = "/home/nonroot";

  private static final String USERS =
      """
      root:x:0:0:root:/root:/bin/sh
      nonroot:x:65532:65532::/home/nonroot:/bin/sh
      nobody:x:65534:65534::/nonexistent:/usr/sbin/nologin
      """;
  private static final String GROUPS =
      """
      root:x:0:
      nonroot:x:65532:
      nogroup:x:65534:
      """;

  private UserLayer() {}

  /** Unchanged on a base that sets HOME, which is prepared for a user. */
  static ImageContent addTo(ImageContent content, JsonNode baseConfig, Path temporaryFolder)
      throws IOException {
    if (baseConfig.at("/config/Env").valueStream().anyMatch(v -> v.asText().startsWith("HOME="))) {
      return content;
    }
    var environment = new TreeMap<>(content.environment());
    environment.putIfAbsent("HOME", HOME);
    var layer = write(temporaryFolder.resolve("user.tar.gz"));
    return new ImageContent(
        Stream.concat(Stream.of(layer), content.layers().stream()).toList(),
        content.workingDirectory(),
        content.entrypoint(),
        environment,
        content.path());
  }

  private static TarLayer write(Path file) throws IOException {
    try (var out = new LayerWriter(Files.newOutputStream(file))) {
      out.folder("/etc", LayerWriter.ROOT);
      add(out, "/etc/group", GROUPS);
      add(out, "/etc/passwd", USERS);
      out.folder("/home", LayerWriter.ROOT);
      out.folder(HOME, LayerWriter.NONROOT);
      var digests = out.finish();
      return new TarLayer(
          file, digests.digest(), digests.content(), 2, GROUPS.length() + USERS.length());
    }
  }

  private static void add(LayerWriter out, String path, String text) throws IOException {
    var bytes = text.getBytes(UTF_8);
    out.file(path, LayerWriter.ROOT, false, bytes.length, new ByteArrayInputStream(bytes));
  }
}
