package network.mandala.cli.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SequencedMap;
import network.mandala.cli.agent.TransferProgress;
import network.mandala.registry.Digest;
import network.mandala.registry.download.DownloadFault;
import network.mandala.registry.download.ModelDownload;
import network.mandala.registry.download.WebFile;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/**
 * A model of the web, and which one it must be.
 *
 * @param sha256 of the file, in hex
 */
public record WebModel(WebFile file, String sha256) {

  public static boolean isMeantBy(String model) {
    return model.startsWith("https://");
  }

  /**
   * Reads an address; what it leads to is not fetched.
   *
   * @param sha256 null: what the server says that it is
   */
  public static WebModel find(String address, String sha256) {
    try {
      var file = WebFile.parse(address);
      return new WebModel(file, sha256 == null ? ask(file) : require(sha256));
    } catch (IllegalArgumentException e) {
      throw new Failure(
          "%s is not a model's URL: %s"
              .formatted(address.replaceFirst("\\?.*", ""), e.getMessage()),
          e);
    }
  }

  /** Writes its files into a folder; the model itself is the first. */
  SequencedMap<String, Path> download(ModelDownload web, Path folder, Console console)
      throws IOException {
    return web.fetch(
        file,
        new Digest("sha256:" + sha256),
        folder,
        Long.MAX_VALUE,
        TransferProgress.downloading(console));
  }

  /** Writes only the file itself into a folder. */
  Path downloadAlone(ModelDownload web, Path folder, Console console) throws IOException {
    var target = folder.resolve(sha256);
    web.fetchFile(
        file,
        new Digest("sha256:" + sha256),
        target,
        Long.MAX_VALUE,
        TransferProgress.downloading(console));
    return target;
  }

  private static String require(String sha256) {
    if (!sha256.matches("[0-9a-f]{64}")) {
      throw new Failure("--sha256 is 64 digits 0-9 and a-f, as sha256sum prints them");
    }
    return sha256;
  }

  private static String ask(WebFile file) {
    try (var web = new ModelDownload(System.getenv())) {
      return web.findSha256(file)
          .orElseThrow(
              () ->
                  new Failure(
                      file.address().getPath().matches(".*\\.[a-z]+")
                          ? "%s reports no checksum: give its SHA-256 with --sha256, from the model's page"
                              .formatted(file)
                          : "%s is not a file: name the .gguf file in it, https://.../resolve/main/FILE.gguf"
                              .formatted(file)));
    } catch (DownloadFault fault) {
      throw new Failure(fault.getMessage(), fault);
    } catch (IOException e) {
      throw new Failure(
          "cannot get the checksum of %s (%s): give its SHA-256 with --sha256"
              .formatted(file, Failure.words(e)),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted", e);
    }
  }
}
