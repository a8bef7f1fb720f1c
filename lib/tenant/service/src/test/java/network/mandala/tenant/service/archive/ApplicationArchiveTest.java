package network.mandala.tenant.service.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mandala.http.Json;
import network.mandala.registry.artifact.FastGzip;
import network.mandala.tenant.api.archive.ArchivedApplication;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What opens as an archive, and what is refused. */
class ApplicationArchiveTest {
  private static final String PASSPHRASE = "correct horse battery";
  private static final String VOLUME = "agents/shop/volume.tar.gz.000000";
  private static final String DESCRIPTION =
      "{'version': 1, 'id': '%s', 'agents': [{'name': 'shop', 'spec': {'storage': {}}}]}"
          .formatted("a".repeat(32));
  private static final int SEALED_BYTES = AgePayload.CHUNK_BYTES + AgePayload.TAG_BYTES;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 131_072})
  void aStreamOfAnyLengthComesBack(int length) throws IOException {
    var plain = noise(length);

    try (var file = new RandomAccessFile(store(encrypted(plain)).toFile(), "r")) {
      var age = new AgeFile(file, PASSPHRASE);

      assertThat(age.read(0, age.size()).readAllBytes()).isEqualTo(plain);
    }
  }

  @Test
  void dataOfSeveralPartsComesBack() throws IOException {
    var volume = gzip(tar(Map.of("./large", noise(17 << 20))));
    var bytes = new ByteArrayOutputStream();
    var writer = new ArchiveWriter(bytes, header());
    writer.add(Layout.volume("shop"), out -> out.write(volume));
    writer.finish(Json.PLAIN.readValue(json(DESCRIPTION), ArchivedApplication.class));

    try (var archive = ApplicationArchive.open(store(bytes.toByteArray()), PASSPHRASE)) {
      assertThat(Arrays.equals(archive.stream(Layout.volume("shop")).readAllBytes(), volume))
          .isTrue();
    }
  }

  @Test
  void aChangeOfAnyByteOfTheHeaderOrOfAnyChunkIsRefused() throws IOException {
    var whole = withVolume(gzip(tar(Map.of("./noise", noise(200_000)))));
    read(whole);

    for (int at = 0; at < whole.length; at += at < AgeHeader.MAX_BYTES ? 1 : 30_000) {
      var altered = whole.clone();
      altered[at] ^= 1;

      assertThatThrownBy(() -> read(altered), "byte %d", at).isInstanceOf(IOException.class);
    }
  }

  @Test
  void aFileThatIsCutOrExtendedIsRefusedAlsoAtTheEdgeOfAChunk() throws IOException {
    var whole = withVolume(gzip(tar(Map.of("./noise", noise(200_000)))));
    int start = header().bytes().length;

    for (int length :
        List.of(
            0, 50, start, start + 3, start + SEALED_BYTES, whole.length - 1, whole.length + 1)) {
      assertThatThrownBy(() -> read(Arrays.copyOf(whole, length)), "%d bytes", length)
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void aWrongPassphraseIsNamed() throws IOException {
    var file = store(encrypted(new byte[1]));

    assertThatThrownBy(() -> ApplicationArchive.open(file, "another"))
        .hasMessageContaining("passphrase is wrong");
  }

  @Test
  void aWrappedKeyInBase64ThatIsNotCanonicalIsNoAgeFile() throws IOException {
    var file = encrypted(new byte[1]);
    // The next letter differs only in a bit that the decoder drops.
    file[new String(file, ISO_8859_1).indexOf("\n---") - 1]++;

    assertThatThrownBy(() -> read(file)).hasMessageContaining("not a whole file");
  }

  @Test
  void aWorkFactorThatWouldTakeAllMemoryIsRefused() throws IOException {
    var costly = new String(encrypted(new byte[1]), ISO_8859_1).replaceFirst(" 2\n", " 30\n");

    assertThatThrownBy(() -> read(costly.getBytes(ISO_8859_1)))
        .hasMessageContaining("work factor is 30");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'version': 1|'version': 2|use a newer mandala",
        "'shop'|'../shop'|a name of lowercase letters",
        "'agents': [|'agents': [{'name': 'shop', 'spec': {}}, |different names",
        "'agents': [|'agents': [null, |is not valid",
        "'id': 'a|'id': 'x|needs a version, an id",
        "'storage': {}|'storage': {}, 'databases': {'redis': {}}|lacks agents/shop/redis.gz.000000",
        "'storage': {}|'ports': []|does not belong",
        "'spec'|'secrets': {'given': hunter2}, 'spec'|is not valid"
      })
  void aDescriptionThatDoesNotFitIsRefused(String before, String after, String words)
      throws IOException {
    var file =
        encrypted(
            tar(
                Map.of(
                    Layout.DESCRIPTION,
                    json(DESCRIPTION.replace(before, after)),
                    VOLUME,
                    gzip(tar(Map.of())))));

    assertThatThrownBy(() -> read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(words)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aMissingLastPartIsRefused() throws IOException {
    var volume = gzip(tar(Map.of("./noise", noise(9000))));

    assertThatThrownBy(() -> read(withVolume(Arrays.copyOf(volume, volume.length - 4))))
        .hasMessageContaining("cut off");
  }

  @Test
  void aSourceWithAnotherDigestIsRefused() throws IOException {
    var source = "'spec': {}, 'source': {'sha256': '%s', 'sizeBytes': 3}".formatted("b".repeat(64));
    var file =
        encrypted(
            tar(
                Map.of(
                    Layout.DESCRIPTION,
                    json(DESCRIPTION.replace("'spec': {'storage': {}}", source)),
                    "blobs/" + "b".repeat(64) + ".000000",
                    noise(3))));

    assertThatThrownBy(() -> read(file)).hasMessageContaining("another size or digest");
  }

  /** Each entry is its type in tar, its name, and the target of a link. */
  @ParameterizedTest
  @CsvSource({
    "0 ./../outside, below ./",
    "0 /outside, below ./",
    "2 ./link /outside; 0 ./link/file, behind a link",
    "2 ./link /outside; 0 .//link/./deep/file, behind a link",
    "2 ./link /outside; 1 ./twin ./link; 0 ./twin/file, behind a link",
    "1 ./hard /outside, below ./",
    "2 . /outside, top folder",
    "3 ./device, is a device"
  })
  void aVolumeThatCouldWriteOutsideIsRefused(String entries, String words) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(bytes)) {
      for (var line : entries.split("; ", -1)) {
        var fields = (line + " ").split(" ", -1);
        var entry = new TarArchiveEntry(fields[1], (byte) fields[0].charAt(0), true);
        entry.setLinkName(fields[2]);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
      }
    }

    assertThatThrownBy(() -> read(withVolume(gzip(bytes.toByteArray()))))
        .hasMessageContaining(words);
  }

  @Test
  void aNameThatWouldFillTheMemoryIsRefused() throws IOException {
    var entry = new TarArchiveEntry("././@LongLink", TarConstants.LF_GNUTYPE_LONGNAME);
    entry.setSize(1L << 31);
    var volume = new byte[17 << 20];
    entry.writeEntryHeader(volume);

    assertThatThrownBy(() -> read(withVolume(gzip(volume))))
        .hasMessageContaining("header is too large");
  }

  private void read(byte[] file) throws IOException {
    try (var archive = ApplicationArchive.open(store(file), PASSPHRASE)) {
      archive.verify();
    }
  }

  private Path store(byte[] file) throws IOException {
    return Files.write(folder.resolve("archive"), file);
  }

  private static byte[] withVolume(byte[] volume) throws IOException {
    return encrypted(tar(Map.of(Layout.DESCRIPTION, json(DESCRIPTION), VOLUME, volume)));
  }

  private static AgeHeader header() throws IOException {
    return AgeHeader.create(PASSPHRASE, 2, new SecureRandom());
  }

  private static byte[] encrypted(byte[] plain) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var age = new AgeOutput(bytes, header());
    age.write(plain);
    age.finish();
    return bytes.toByteArray();
  }

  private static byte[] tar(Map<String, byte[]> files) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(bytes)) {
      for (var file : files.entrySet()) {
        var entry = new TarArchiveEntry(file.getKey());
        entry.setSize(file.getValue().length);
        tar.putArchiveEntry(entry);
        tar.write(file.getValue());
        tar.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new FastGzip(bytes)) {
      out.write(plain);
    }
    return bytes.toByteArray();
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static byte[] noise(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }
}
