package network.mandala.mesh.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import network.mandala.crds.spore.SporeFile;
import network.mandala.identity.spore.SporeFileRules;
import network.mandala.mesh.message.Issued;
import network.mandala.mesh.message.Message;
import network.mandala.terminal.file.FileModes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileStoreTest {
  @TempDir private Path folder;
  private FileStore store;

  @BeforeEach
  void open() {
    store = new FileStore(folder);
  }

  private String save(String content) throws Exception {
    store.save("app", new AppFiles(Map.of("/token", content.getBytes(UTF_8))));
    return digest();
  }

  private String digest() {
    var plan = new Issued(new Message.Plan("app", "", 1, 1, 0), Instant.EPOCH);
    return store.attach(List.of(plan)).getFirst().filesDigest();
  }

  @Test
  void theAllowedPathsAreThoseOfTheCrd() {
    assertThat(List.of(SporeFileRules.PATH, SporeFileRules.RESERVED_PATH))
        .isEqualTo(List.of(SporeFile.PATH, SporeFile.RESERVED_PATH));
  }

  @Test
  void theLargestFileIsPrivateAndComesBackByteForByte() throws Exception {
    var content = new byte[SporeFileRules.MAX_BYTES];
    new Random(1).nextBytes(content);

    store.save("app", new AppFiles(Map.of("/token", content)));

    FileModes.requirePrivate(folder.resolve("app.json"));
    assertThat(store.find(digest()).orElseThrow().content("/token")).isEqualTo(content);
  }

  @Test
  void unchangedFilesKeepADigestThatDoesNotFollowFromTheirContents() throws Exception {
    var first = save("one");

    assertThat(save("one")).isEqualTo(first);
    assertThat(save("another")).isNotEqualTo(first);
    assertThat(save("one")).isNotEqualTo(first);
  }

  @Test
  void replacedFilesAndCopiesStayOnlyWhileTheyAreInUse() throws Exception {
    var old = save("one");
    var other = new FileStore(folder.resolve("other"));
    assertThat(other.saveCopy(old, new byte[1])).isFalse();
    assertThat(other.saveCopy(old, store.findEncoded(old).orElseThrow())).isTrue();
    var current = save("another");

    for (var each : List.of(store, other)) {
      each.retain(Set.of(old));
      assertThat(each.find(old)).isPresent();
      each.retain(Set.of());
      assertThat(each.find(old)).isEmpty();
    }
    assertThat(store.find(current)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hunter2",
        "{\"files\":{\"/a\":\"hunter2!\"}}",
        "{\"files\":{\"/app/../a\":\"\"}}"
      })
  void damagedFilesAreRefusedWithoutBeingQuoted(String stored) throws Exception {
    Files.writeString(folder.resolve("app.json"), stored);

    assertThatThrownBy(() -> store.find(digest()))
        .hasMessageContaining("damaged")
        .hasMessageNotContaining("hunter2");
    assertThat(store.find(save("new"))).isPresent();
  }
}
