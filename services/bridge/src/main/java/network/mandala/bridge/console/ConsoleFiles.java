package network.mandala.bridge.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/** Serves what the console's build wrote. A path that is no file is a view of index.html. */
public record ConsoleFiles(ConsoleSettings settings) {
  private static final String INDEX = "index.html";
  private static final Pattern ASSET = Pattern.compile("/assets/\\w[\\w.-]{0,200}");
  private static final Pattern GZIP =
      Pattern.compile("\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "txt", "text/plain; charset=utf-8",
          "json", "application/json",
          "svg", "image/svg+xml",
          "png", "image/png");

  Reply serve(String path, String encodings) {
    var folder = folder();
    if (ASSET.matcher(path).matches()) {
      return ConsoleHeaders.ofData(
          read(folder, path.substring(1), encodings)
              .with("cache-control", "public, max-age=31536000, immutable"));
    }
    if (path.startsWith("/assets/") || path.startsWith("/.well-known/")) {
      throw notFound();
    }
    return switch (path) {
      case "/terminal.html" -> ConsoleHeaders.ofTerminal(read(folder, "terminal.html", encodings));
      case "/licenses.txt" -> ConsoleHeaders.ofData(read(folder, "licenses.txt", encodings));
      default -> ConsoleHeaders.ofPage(read(folder, INDEX, encodings));
    };
  }

  private Path folder() {
    return Stream.of(settings.overrideFolder(), settings.folder())
        .filter(folder -> folder != null && Files.isRegularFile(folder.resolve(INDEX)))
        .findFirst()
        .orElseThrow(
            () ->
                Refusal.of(
                    503,
                    "The bridge's image was built without the console's files. The provider gets"
                        + " them with an image from './mandala package'. The command line and the"
                        + " API work without them"));
  }

  private static Reply read(Path folder, String name, String encodings) {
    if (!Files.isRegularFile(folder.resolve(name))) {
      throw notFound();
    }
    var compressed = folder.resolve(name + ".gz");
    boolean isCompressed = GZIP.matcher(encodings).find() && Files.isRegularFile(compressed);
    var type = TYPES.getOrDefault(name.replaceFirst(".*\\.", ""), "application/octet-stream");
    try {
      var reply =
          new Reply(
              200,
              Map.of("content-type", type, "vary", "accept-encoding", "cache-control", "no-cache"),
              Files.readAllBytes(isCompressed ? compressed : folder.resolve(name)));
      return isCompressed ? reply.with("content-encoding", "gzip") : reply;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the console's file " + name, e);
    }
  }

  private static Refusal notFound() {
    return Refusal.of(404, "There is no such file. If the console was upgraded, reload the page");
  }
}
