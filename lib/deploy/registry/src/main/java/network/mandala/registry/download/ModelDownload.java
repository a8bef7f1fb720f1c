package network.mandala.registry.download;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.http.HttpClients;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.artifact.ModelParts;
import network.mandala.registry.artifact.SafetensorsParts;
import network.mandala.registry.download.DownloadFault.Kind;

/** Fetches models with the files that belong to them. Thread-safe. */
public final class ModelDownload implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Tokenizers and configurations. */
  private static final long MOST_BYTES_BESIDE = 256L << 20;

  private static final Pattern SHA256 = Pattern.compile("(?:W/)?\"?([0-9a-f]{64})\"?");

  private final HttpClient http;
  private final Duration pause;

  /**
   * @param environment may name a proxy: HTTPS_PROXY, NO_PROXY
   */
  public ModelDownload(Map<String, String> environment) {
    this(HttpClients.builder(CONNECT_TIMEOUT).proxy(NamedProxy.of(environment)), PAUSE);
  }

  /**
   * @param pause before a transfer that broke goes on
   */
  ModelDownload(HttpClient.Builder client, Duration pause) {
    this.http =
        client

            // From https to http it does not go.
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    this.pause = pause;
  }

  /**
   * Writes a model into a folder.
   *
   * @param wanted digest that it must have
   * @param maxBytes largest model that is taken
   * @return its files, as {@link ModelParts} has them
   * @throws DownloadFault when it does not come, or is another
   */
  public SequencedMap<String, Path> fetch(
      WebFile model, Digest wanted, Path folder, long maxBytes, Progress progress)
      throws IOException {
    var file = folder.resolve("model");
    fetchFile(model, wanted, file, maxBytes, progress);
    if (model.isSafetensors()) {
      var files = SafetensorsParts.besideWeights(path -> beside(model.beside(path), folder));
      if (!files.containsKey(SafetensorsParts.CONFIG)) {
        throw new DownloadFault(
            Kind.NOT_FOUND, "there is no %s beside %s".formatted(SafetensorsParts.CONFIG, model));
      }
      files.putFirst(SafetensorsParts.WEIGHTS, file);
      return files;
    }
    return model.isOnnx()
        ? ModelParts.ofOnnx(file, path -> beside(model.beside(path), folder))
            .orElseThrow(
                () ->
                    new DownloadFault(
                        Kind.NOT_FOUND,
                        "there is no %s beside %s, nor in the folder above"
                            .formatted(ModelParts.TOKENIZER, model)))
        : ModelParts.ofGguf(file);
  }

  /** As {@link #fetch}, without the files beside it. */
  public void fetchFile(WebFile model, Digest wanted, Path file, long maxBytes, Progress progress)
      throws IOException {
    var digest = Download.run(http, pause, model, file, maxBytes, progress);
    if (!digest.equals(wanted)) {
      throw new DownloadFault(
          Kind.OTHER_CONTENT,
          "%s is another file: it has the %s, not the wanted one".formatted(model, digest));
    }
  }

  /** Downloads a tokenizer, configuration or list of files into a new file of the folder. */
  public Path fetchMetadata(WebFile metadata, Path folder) throws IOException {
    var file = Files.createTempFile(folder, "beside-", "");
    Download.run(http, pause, metadata, file, MOST_BYTES_BESIDE, Progress.SILENT);
    return file;
  }

  private Optional<Path> beside(WebFile other, Path folder) throws IOException {
    try {
      return Optional.of(fetchMetadata(other, folder));
    } catch (DownloadFault fault) {
      if (fault.kind() == Kind.NOT_FOUND) {
        return Optional.empty();
      }
      throw fault;
    }
  }

  /**
   * The SHA-256 that a server says a file has, as model hubs do in its tag.
   *
   * @return empty when it says none
   * @throws DownloadFault when there is no such file, or it is not for us
   */
  public Optional<String> findSha256(WebFile file) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(file.address())
            .timeout(CONNECT_TIMEOUT.multipliedBy(3))
            .method("HEAD", BodyPublishers.noBody())
            .build();
    var last = http.send(request, BodyHandlers.discarding());
    if (List.of(401, 403, 404).contains(last.statusCode())) {
      throw DownloadFault.refused(file, last.statusCode());
    }
    var answers =
        Stream.iterate(
                Optional.of(last), Optional::isPresent, answer -> answer.get().previousResponse())
            .map(Optional::get)
            .toList();
    // A hub says it before it sends us on to where the file lies, whose tag may be of another kind.
    return Stream.of("x-linked-etag", "etag")
        .flatMap(
            name -> answers.stream().flatMap(answer -> answer.headers().firstValue(name).stream()))
        .map(SHA256::matcher)
        .filter(tag -> tag.matches())
        .map(tag -> tag.group(1))
        .findFirst();
  }

  @Override
  public void close() {
    http.shutdownNow();
    http.close();
  }
}
