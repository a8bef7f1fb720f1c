package network.mandala.admin.install;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.registry.Progress;
import network.mandala.registry.PushAccess;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;
import network.mandala.registry.layout.ImageLayout;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/**
 * Brings the images of a package to where a cluster's nodes find them.
 *
 * @param prefix registry and path of their new references, without a slash at the end
 * @param ownPrefix the same in the installation's registry, where the runners' images go. Models
 *     are added to them there, and the operator may be unable to read the other registry.
 */
record ImageDelivery(ImageLayout layout, String prefix, String ownPrefix, Console console) {

  /**
   * The chart's values that name the images, by dotted path. The provider's images for GPUs stay.
   */
  Map<String, String> values(ChartValues given) {
    var values = new TreeMap<String, String>();
    layout
        .images()
        .keySet()
        .forEach(
            image ->
                values.put(
                    "images." + OwnImages.valueOf(OwnImages.nameOf(image)),
                    renamed(image).toString()));
    OwnImages.GPU_IMAGES.forEach(
        (image, value) -> {
          if (isProvidersChoice(image, given.text("images." + value))) {
            values.remove("images." + value);
          }
        });
    return values;
  }

  /** Values from a backup or from Helm also name an earlier package's images, tagged by hash. */
  private boolean isProvidersChoice(String image, String reference) {
    return !reference.isEmpty()
        && !reference.matches(Pattern.quote(ownPrefix + "/" + image) + ":[0-9a-f]{12}");
  }

  /** Pushes the images that are named after the installation's own registry. */
  void pushInside(PushAccess access) {
    push(access, ownPrefix);
  }

  /** Pushes the others. */
  void pushOutside(PushAccess access) {
    push(access, prefix);
  }

  private void push(PushAccess access, String below) {
    try (var registry =
        new RegistryClient(access.host(), access.credentials(), access.transport())) {
      var push = layout.pushTo(registry, Progress.SILENT);
      for (var image : layout.images().entrySet()) {
        if (prefixOf(image.getKey()).equals(below)) {
          var target = renamed(image.getKey());
          console.progress("pushing " + target);
          push.push(image.getValue(), target);
        }
      }
    } catch (IOException | RegistryFault e) {
      throw new Failure("the images were not pushed: " + e.getMessage(), e);
    }
  }

  /** Runs a shell command with one archive of all images on its standard input. */
  void importWith(String command) {
    console.progress("importing the images with: " + command);
    try {
      var process =
          new ProcessBuilder("sh", "-c", command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      var unread = writeTo(process);
      if (process.waitFor() != 0) {
        throw new Failure(
            "--image-import failed with exit code %d: %s".formatted(process.exitValue(), command));
      }
      if (unread != null) {
        throw new Failure(
            "--image-import did not read the images from its standard input: " + command, unread);
      }
    } catch (IOException e) {
      throw new Failure("--image-import could not start: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("--image-import was interrupted", e);
    }
  }

  /** Returns a failure instead of throwing it, because the exit code explains more. */
  private IOException writeTo(Process process) {
    try (var out = process.getOutputStream()) {
      layout.writeArchive(out, this::renamed);
      return null;
    } catch (IOException e) {
      return e;
    }
  }

  private String prefixOf(Reference image) {
    return OwnImages.nameOf(image).startsWith("runner") ? ownPrefix : prefix;
  }

  private Reference renamed(Reference image) {
    try {
      return Reference.parse(
          "%s/%s:%s".formatted(prefixOf(image), OwnImages.nameOf(image), image.selector()));
    } catch (IllegalArgumentException e) {
      throw new Failure(
          "\"%s\" is not a registry and path, such as registry.example.com/mandala"
              .formatted(prefixOf(image)),
          e);
    }
  }
}
