package network.mandala.admin.install;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.registry.Reference;
import network.mandala.registry.layout.ImageLayout;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/**
 * The images of our own processes, built from this checkout; named after a hash of what they are
 * made of, so that an unchanged one is not built, imported or rolled out again.
 */
record OwnImages(List<Image> images) {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  /** A package may have them; a provider may name others. */
  static final Map<String, String> GPU_IMAGES =
      Map.of("runner-gpu", "runnerGpu", "runner-cuda", "runnerCuda");

  /** The system property in which a checkout's launcher names its script that builds images. */
  private static final String IMAGE_BUILDER = "mandala.imageBuilder";

  /**
   * One image.
   *
   * @param name of the chart's value images.NAME
   * @param archive the folder that holds it, in the OCI image layout
   */
  record Image(String name, String reference, Path archive) {}

  OwnImages {
    images = List.copyOf(images);
  }

  /** A package has them built already. */
  static OwnImages build(Checkout checkout, ProgramRunner runner, List<String> names) {
    if (checkout.isPackage()) {
      return new OwnImages(
          packaged(checkout).images().keySet().stream()
              .filter(image -> names.contains(nameOf(image)))
              .map(image -> new Image(nameOf(image), image.toString(), checkout.packagedImages()))
              .toList());
    }
    var builder = System.getProperty(IMAGE_BUILDER);
    if (builder == null) {
      throw new Failure(
          checkout.root() + " has no images: run ./mandala in a checkout or the full package");
    }
    var script =
        Program.of("building our images", checkout.root(), TIMEOUT, "bash", builder)
            .withArguments("--layouts")
            .withArguments(names.toArray(String[]::new));
    return parse(runner.lines(script), names);
  }

  static ImageLayout packaged(Checkout home) {
    if (!home.isPackage()) {
      throw new Failure(
          "this command installs from a package: run ./mandala package, unpack the archive that it names, and use the mandala in it");
    }
    try {
      return ImageLayout.load(home.packagedImages());
    } catch (IOException e) {
      throw new Failure("the package is damaged, unpack it again: " + e.getMessage(), e);
    }
  }

  static String nameOf(Reference image) {
    return image.repository().replaceFirst(".*/", "");
  }

  /** The name of an image's chart value: runner-gpu is images.runnerGpu. */
  static String valueOf(String name) {
    return GPU_IMAGES.getOrDefault(name, name);
  }

  /** Each line is a name, a reference and a folder. */
  static OwnImages parse(List<String> lines, List<String> names) {
    List<Image> images =
        lines.stream()
            .map(line -> line.split(" ", 3))
            .filter(words -> words.length == 3)
            .map(words -> new Image(words[0], words[1], Path.of(words[2])))
            .toList();
    for (String name : names) {
      if (images.stream().noneMatch(image -> image.name().equals(name))) {
        throw new Failure("the checkout did not build the image " + name);
      }
    }
    return new OwnImages(images);
  }

  List<Path> archives() {
    return images.stream().map(Image::archive).distinct().toList();
  }

  List<String> references(Predicate<String> name) {
    return images.stream().filter(image -> name.test(image.name())).map(Image::reference).toList();
  }

  /** As the chart's values name them. */
  Map<String, String> values() {
    var values = new TreeMap<String, String>();
    images.forEach(image -> values.put(valueOf(image.name()), image.reference()));
    return values;
  }
}
