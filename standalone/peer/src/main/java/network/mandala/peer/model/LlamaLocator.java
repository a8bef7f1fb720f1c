package network.mandala.peer.model;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.llama.Gpu;
import network.mandala.llama.LlamaProgram;
import network.mandala.network.job.Capacity;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/**
 * Finds llama-server.
 *
 * @param home the checkout or package; null without one
 */
public record LlamaLocator(Map<String, String> environment, Path home) {
  private static final double GIB = 1L << 30;
  private static final String SCRIPT = "cluster/llama-server.sh";

  /** What it needs to find its libraries and devices. LLAMA_ variables could undo our options. */
  private static final Pattern PASSED_ON =
      Pattern.compile(
          "HOME|LANG|MANDALA_CACHE|XDG_CACHE_HOME|(DY)?LD_LIBRARY_PATH|(GGML|CUDA|HIP|HSA|VK)_.*");

  public static LlamaLocator ofThisProcess() {
    var home = System.getProperty("mandala.home");
    return new LlamaLocator(System.getenv(), home == null ? null : Path.of(home));
  }

  /**
   * The given program, else the one on the PATH, else the checkout's script.
   *
   * @param given null if the settings name none
   * @throws Failure if there is none
   */
  public Path locate(Path given) {
    if (given != null) {
      return Optional.of(given.toAbsolutePath())
          .filter(LlamaLocator::isProgram)
          .orElseThrow(
              () -> ModelProblem.of("%s is no program; correct --llama-server".formatted(given)));
    }
    return Stream.concat(
            Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, "llama-server").toAbsolutePath()),
            Stream.ofNullable(home)
                .filter(_ -> System.getProperty("os.name").equals("Linux"))
                .map(root -> root.resolve(SCRIPT)))
        .filter(LlamaLocator::isProgram)
        .findFirst()
        .orElseThrow(() -> missing("it is not on the PATH"));
  }

  /**
   * Runs the checkout's script once in the open if it has an image to make, which takes minutes.
   */
  LlamaProgram prepare(Path program, String apiKey) throws IOException, InterruptedException {
    if (needsImage(program)) {
      var first =
          new ProcessBuilder(program.toString(), "--version")
              .inheritIO()
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (first.waitFor() != 0) {
        throw missing(SCRIPT + " could not make it");
      }
    }
    var variables = passedOn();
    variables.put(LlamaProgram.API_KEY, apiKey);
    return new LlamaProgram(List.of(program.toString()), variables).endingWithThisProcess();
  }

  /** Whether it is the checkout's script, and has never run. */
  public boolean needsImage(Path program) {
    return program.endsWith(SCRIPT)
        && !Files.isDirectory(Checkout.cacheOf(environment).resolve("llama-root"));
  }

  /** The GPUs that the program finds. It uses them by itself. */
  public List<Capacity.Gpu> findGpus(Path program) throws IOException, InterruptedException {
    return Gpu.list(new LlamaProgram(List.of(program.toString()), passedOn())).stream()
        .map(
            gpu ->
                new Capacity.Gpu(
                    gpu.name(), gpu.vendor(), Math.round(gpu.totalBytes() / GIB * 10) / 10.0))
        .toList();
  }

  private Map<String, String> passedOn() {
    var variables = new HashMap<>(environment);
    variables.keySet().removeIf(PASSED_ON.asMatchPredicate().negate());
    return variables;
  }

  private static Failure missing(String why) {
    return ModelProblem.of(
        "there is no llama-server: %s\nInstall llama.cpp (brew install llama.cpp, or https://github.com/ggml-org/llama.cpp/releases), or name the program with --llama-server."
            .formatted(why));
  }

  private static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}
