package network.mandala.registry.download;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quicktheories.QuickTheory.qt;
import static org.quicktheories.generators.SourceDSL.integers;
import static org.quicktheories.generators.SourceDSL.lists;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.SequencedMap;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.download.DownloadFault.Kind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelDownloadIT {
  private static final String PATH = "/org/model/resolve/main/model.gguf";
  private static final byte[] MODEL = new byte[1 << 20];

  @TempDir static Path shared;
  private static PlayedHub hub;
  @TempDir Path folder;
  private ModelDownload web;

  @BeforeAll
  static void startHub() throws Exception {
    new Random(1).nextBytes(MODEL);
    hub = PlayedHub.start(shared);
    hub.has(PATH, MODEL);
  }

  @AfterAll
  static void stopHub() {
    hub.close();
  }

  @BeforeEach
  void open() {
    web =
        new ModelDownload(
            HttpClient.newBuilder().sslContext(hub.certificate().context()), Duration.ZERO);
  }

  @AfterEach
  void close() {
    web.close();
  }

  @Test
  void aTransferThatBreaksGoesOnWhereItBroke() throws IOException {
    hub.breaksAfter(300_000);
    hub.answers(503);
    hub.breaksAfter(400_000);

    assertThat(fetch(PATH)).containsOnlyKeys("model.gguf");

    assertThat(folder.resolve("model")).hasBinaryContent(MODEL);
    assertThat(hub.requests().subList(hub.requests().size() - 3, hub.requests().size()))
        .allMatch(request -> request.matches("GET " + PATH + " from [1-9]\\d+"));
  }

  @Test
  void whereverItBreaksTheFileIsWhole() {
    qt().withExamples(20)
        .forAll(lists().of(integers().between(1, MODEL.length)).ofSizeBetween(1, 4))
        .checkAssert(
            breaks -> {
              breaks.forEach(hub::breaksAfter);
              assertThatCode(() -> fetch(PATH)).doesNotThrowAnyException();
              assertThat(folder.resolve("model")).hasBinaryContent(MODEL);
            });
  }

  @Test
  void whatComesWholeAgainIsWrittenAnew() throws IOException {
    hub.breaksAfter(300_000);
    hub.ignoresRange();

    fetch(PATH);

    assertThat(folder.resolve("model")).hasBinaryContent(MODEL);
  }

  @Test
  void aFileThatChangedMeanwhileIsFetchedFromTheBeginning() throws IOException {
    hub.breaksAfter(300_000);
    hub.answers(416);

    fetch(PATH);

    assertThat(folder.resolve("model")).hasBinaryContent(MODEL);
  }

  @Test
  void aServerThatNeverEndsAnAnswerIsGivenUp() {
    for (int i = 0; i < 5; i++) {
      hub.answers(500);
    }

    assertRefused(PATH, Kind.UNAVAILABLE, "cannot be downloaded (it answered 500)");
  }

  @Test
  void anotherFileIsRefused() {
    hub.has("/other.gguf", "other".getBytes(UTF_8));

    assertRefused("/other.gguf", Kind.OTHER_CONTENT, Digest.of("other".getBytes(UTF_8)).value());
  }

  @Test
  void aFileThatIsTooLargeIsNotFetched() {
    assertThatThrownBy(
            () ->
                web.fetch(
                    WebFile.parse(hub.url(PATH)),
                    Digest.of(MODEL),
                    folder,
                    MODEL.length - 1,
                    Progress.SILENT))
        .isInstanceOfSatisfying(
            DownloadFault.class, fault -> assertThat(fault.kind()).isEqualTo(Kind.TOO_LARGE));
    assertThat(folder.resolve("model")).isEmptyFile();
  }

  @Test
  void whatIsNotThereIsSaidWithoutTheKeyInItsAddress() {
    assertRefused("/none.gguf?token=secret", Kind.NOT_FOUND, "/none.gguf was not found");
    hub.answers(403);
    assertRefused(PATH + "?token=secret", Kind.NOT_FOUND, PATH + " requires authorization");
  }

  @Test
  void redirectsAreFollowedToHttpsAlone() throws IOException {
    hub.answers(302, "Location", hub.url(PATH));
    assertThat(fetch("/moved.gguf")).containsOnlyKeys("model.gguf");

    hub.answers(302, "Location", "http://127.0.0.1:1/model.gguf?token=secret");
    assertRefused("/moved.gguf", Kind.NOT_FOUND, "without https");
  }

  @Test
  void anOnnxFileComesWithWhatBelongsToItInTheFolderAbove() throws IOException {
    hub.has("/org/minilm/resolve/main/onnx/model.onnx", MODEL);
    assertRefused(
        "/org/minilm/resolve/main/onnx/model.onnx", Kind.NOT_FOUND, "there is no tokenizer.json");

    hub.has("/org/minilm/resolve/main/tokenizer.json", "words".getBytes(UTF_8));
    hub.has("/org/minilm/resolve/main/1_Pooling/config.json", "pooling".getBytes(UTF_8));
    var files = fetch("/org/minilm/resolve/main/onnx/model.onnx?download=true");

    assertThat(files).containsOnlyKeys("model.onnx", "tokenizer.json", "pooling.json");
    assertThat(files.firstEntry().getValue()).hasBinaryContent(MODEL);
    assertThat(Files.readString(files.get("tokenizer.json"))).isEqualTo("words");
    assertThat(Files.readString(files.get("pooling.json"))).isEqualTo("pooling");
  }

  @Test
  void safetensorsComeWithTheirConfigurationAndTokenizer() throws IOException {
    hub.has("/org/qwen/model.safetensors", MODEL);
    assertRefused("/org/qwen/model.safetensors", Kind.NOT_FOUND, "there is no config.json");

    hub.has("/org/qwen/config.json", "{}".getBytes(UTF_8));
    hub.has("/org/qwen/tokenizer.json", "words".getBytes(UTF_8));
    var files = fetch("/org/qwen/model.safetensors");

    assertThat(files.keySet())
        .containsExactly("model.safetensors", "config.json", "tokenizer.json");
    assertThat(files.firstEntry().getValue()).hasBinaryContent(MODEL);
  }

  @Test
  void aHubTellsTheHashOfAFileBeforeItSendsUsOn() throws Exception {
    var sha256 = "a".repeat(64);
    var file = WebFile.parse(hub.url(PATH));
    assertThat(web.findSha256(file)).isEmpty();

    hub.answers(302, "Location", hub.url("/storage"), "X-Linked-Etag", '"' + sha256 + '"');
    hub.answers(200, "ETag", '"' + "b".repeat(64) + '"');
    assertThat(web.findSha256(file)).hasValue(sha256);

    hub.answers(200, "ETag", '"' + sha256 + '"');
    assertThat(web.findSha256(file)).hasValue(sha256);

    assertThatThrownBy(() -> web.findSha256(WebFile.parse(hub.url("/none.gguf"))))
        .isInstanceOf(DownloadFault.class)
        .hasMessageContaining("/none.gguf was not found");
  }

  @Test
  void aGatedModelIsNotTakenForOneWithoutAHash() {
    hub.answers(403);

    assertThatThrownBy(() -> web.findSha256(WebFile.parse(hub.url(PATH))))
        .isInstanceOf(DownloadFault.class)
        .hasMessageContaining("Download it yourself and push the file");
  }

  private SequencedMap<String, Path> fetch(String path) throws IOException {
    return web.fetch(
        WebFile.parse(hub.url(path)), Digest.of(MODEL), folder, MODEL.length, Progress.SILENT);
  }

  private void assertRefused(String path, Kind kind, String why) {
    assertThatThrownBy(() -> fetch(path))
        .isInstanceOfSatisfying(
            DownloadFault.class, fault -> assertThat(fault.kind()).isEqualTo(kind))
        .hasMessageContaining(why)
        .hasMessageNotContaining("secret");
  }
}
