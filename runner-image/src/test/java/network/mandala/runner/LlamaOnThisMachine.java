package network.mandala.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mandala.ledger.testing.ServiceImage;
import network.mandala.llama.LlamaProgram;

/** The llama-server of an image, with the image's own libraries. */
final class LlamaOnThisMachine {
  private LlamaOnThisMachine() {}

  static LlamaProgram program() {
    return program(ServiceImage.root("llama"), Map.of());
  }

  /** That of the image for GPUs, which takes Mesa's device in software for one. */
  static LlamaProgram programWithGpu() {
    var root = ServiceImage.root("llama-gpu");
    return program(
        root,
        Map.of(
            "GGML_VK_VISIBLE_DEVICES",
            "0",
            "VK_DRIVER_FILES",
            root.resolve("usr/share/vulkan/icd.d/lvp_icd.json").toString()));
  }

  private static LlamaProgram program(Path root, Map<String, String> environment) {
    var loader = only(root, "usr/lib/*-linux-gnu/ld-linux-*.so.*");
    var libraries = loader.getParent();
    return new LlamaProgram(
        List.of(
            "env",
            // It looks there for the code for this CPU, and for GPUs.
            "--chdir=" + only(libraries, "ggml/backends*"),
            loader.toString(),
            "--library-path",
            libraries + ":" + libraries.resolve("llama"),
            root.resolve("usr/bin/llama-server").toString()),
        environment);
  }

  private static Path only(Path folder, String pattern) {
    var matcher = FileSystems.getDefault().getPathMatcher("glob:" + folder + "/" + pattern);
    try (var files = Files.find(folder, 5, (file, attributes) -> matcher.matches(file))) {
      return files.sorted().findFirst().orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
