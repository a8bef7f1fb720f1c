package network.mandala.registry.artifact;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SmallSourceTest {

  @Test
  void plainFilesAreReadWithTheFoldersAboveThem() throws IOException {
    var source =
        SmallSource.parse(gzip(tar(file("src/größe.js", 3))), Limits.DEFAULT).orElseThrow();

    assertThat(source.find("src/größe.js")).contains("aaa".getBytes(UTF_8));
    assertThat(source.has("src")).isTrue();
    assertThat(source.find("src")).isEmpty();
  }

  static Stream<Named<byte[]>> others() throws IOException {
    var link = new TarArchiveEntry("link", TarConstants.LF_SYMLINK);
    link.setLinkName("a");
    var global = new TarArchiveEntry("header", TarConstants.LF_PAX_GLOBAL_EXTENDED_HEADER);
    global.addPaxHeader("comment", "a");
    var extended = file("a", 1);
    extended.addPaxHeader("comment", "a");
    var damaged = tar(file("a", 1));
    damaged[0] = 'b';
    var many = IntStream.range(0, 4001).mapToObj(n -> file("f" + n, 0));
    return Stream.of(
        named("no gzip", tar(file("a", 1))),
        named("no files", gzip(tar())),
        named("cut off", gzip(Arrays.copyOf(tar(file("a", 2000)), 1024))),
        named("a wrong checksum", gzip(damaged)),
        named("a link", gzip(tar(file("a", 1), link))),
        named("a global header", gzip(tar(global, file("a", 1)))),
        named("an extended header", gzip(tar(extended))),
        named("a path that leaves", gzip(tar(file("../a", 1)))),
        named("a path twice", gzip(tar(file("a", 1), file("A", 1)))),
        named("a file as a folder", gzip(tar(file("a", 1), file("a/b", 1)))),
        named("too many bytes", gzip(tar(file("a", SmallSource.MOST_BYTES)))),
        named("too many files", gzip(tar(many.toArray(TarArchiveEntry[]::new)))));
  }

  @ParameterizedTest
  @MethodSource("others")
  void anythingElseIsLeftToTheBuilder(byte[] archive) {
    assertThat(SmallSource.parse(archive, Limits.DEFAULT)).isEmpty();
  }

  @Test
  void theProvidersLimitsHold() throws IOException {
    var archive = gzip(tar(file("a", 5), file("b", 5)));

    assertThat(SmallSource.parse(archive, Limits.DEFAULT.with(10, 2))).isPresent();
    assertThat(SmallSource.parse(archive, Limits.DEFAULT.with(9, 2))).isEmpty();
    assertThat(SmallSource.parse(archive, Limits.DEFAULT.with(10, 1))).isEmpty();
  }

  private static TarArchiveEntry file(String name, int size) {
    var entry = new TarArchiveEntry(name);
    entry.setSize(size);
    return entry;
  }

  private static byte[] tar(TarArchiveEntry... entries) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(bytes, "UTF-8")) {
      tar.setAddPaxHeadersForNonAsciiNames(true);
      for (var entry : entries) {
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        if (!entry.isGlobalPaxHeader()) {
          tar.write("a".repeat((int) entry.getSize()).getBytes(UTF_8));
          tar.closeArchiveEntry();
        }
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new FastGzip(bytes)) {
      gzip.write(plain);
    }
    return bytes.toByteArray();
  }
}
