package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Images that the provider stores for all projects. */
class ImagesIT {
  @RegisterExtension static final TestProject PROJECT = new TestProject("images");

  @Test
  void anImageOfTheProviderCanBePulledByAProject() {
    var file = ofTheActivator();

    var reference = mandala("image", "push", file, "--name", "pushed:1").ok();

    assertThat(reference).endsWith("/mandala/pushed:1");
    assertThat(Registry.manifest(PROJECT, reference).json().path("layers")).isNotEmpty();
    // On a schedule, so that no pod starts.
    mandala(
            "agent",
            "push",
            "--image",
            reference,
            "--project",
            PROJECT.name(),
            "--schedule",
            "@yearly",
            "--no-wait")
        .ok();
    assertThat(PROJECT.agent("pushed").get().getSpec().runAsUser()).isEqualTo(65532);
    assertThat(mandala("image", "push", file).ok())
        .as("as the file calls it")
        .contains("/mandala/activator:");
  }

  @Test
  void whatIsNoImageIsRefusedInWords(@TempDir Path folder) throws IOException {
    var text = Files.writeString(folder.resolve("notes.txt"), "no image").toString();

    assertThat(mandala("image", "push", text).failed()).contains("notes.txt", "index.json");
    assertThat(mandala("image", "push", "/nowhere.tar").failed()).contains("/nowhere.tar");
    assertThat(mandala("image", "push", ofTheActivator(), "--name", "../demo").failed())
        .contains("\"../demo\" is not an image name");
  }

  /** As dev/images/build.sh tells it; nothing is built anew. */
  private static String ofTheActivator() {
    return CommandLine.run(
            "bash", CommandLine.CHECKOUT.resolve("dev/images/build.sh").toString(), "activator")
        .ok()
        .lines()
        .filter(line -> line.startsWith("activator "))
        .map(line -> line.split(" ", 3)[2])
        .findFirst()
        .orElseThrow();
  }
}
