package network.mandala.llama;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds llama-server.
 *
 * @param environment must hold no secrets, because the script that builds llama-server gets it all
 * @param home the checkout or package; null without one
 * @param setting the option or variable that names the program, for messages
 */
public record LlamaLocator(Map<String, String> environment, Path home, String setting) {
  private static final String MISSING = "ProgramMissing";
  private static final String SCRIPT = "cluster/llama-server.sh";

  /** What it needs to find its libraries and devices. LLAMA_ variables could undo our options. */
  private static final Pattern PASSED_ON =
      Pattern.compile(
          "HOME|LANG|MANDALA_CACHE|XDG_CACHE_HOME|(DY)?LD_LIBRARY_PATH|(GGML|CUDA|HIP|HSA|VK)_.*");

  /** Looks in the checkout or package that this process was started from. */
  public static LlamaLocator of(Map<String, String> environment, String setting) {
    var home = System.getProperty("mandala.home");
    return new LlamaLocator(environment, home == null ? null : Path.of(home), setting);
  }

  /**
   * The given program, else the one on the PATH, else the checkout's script.
   *
   * @param given null if the settings name none
   * @throws ModelLoadException if there is none
   */
  public Path locate(Path given) {
    if (given != null) {
      return Optional.of(SandboxPaths.absolute(given))
          .filter(LlamaLocator::isProgram)
          .orElseThrow(
              () ->
                  new ModelLoadException(
                      MISSING, "%s is no program; correct %s".formatted(given, setting)));
    }
    return Stream.concat(
            Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> SandboxPaths.absolute(Path.of(folder, "llama-server"))),
            Stream.ofNullable(home)
                .filter(_ -> System.getProperty("os.name").equals("Linux"))
                .map(root -> root.resolve(SCRIPT)))
        .filter(LlamaLocator::isProgram)
        .findFirst()
        .orElseThrow(() -> missing("it is not on the PATH"));
  }

  /**
   * Returns the files that the program needs. The script shows its progress here, because its first
   * run takes minutes to make an image.
   */
  List<Path> prepare(Path program) throws IOException, InterruptedException {
    var files =
        new ArrayList<>(
            LlamaFiles.ofProgram(program, environment.getOrDefault("LD_LIBRARY_PATH", "")));
    if (isScript(program)) {
      var script =
          new ProcessBuilder(program.toString(), "--prepare")
              .inheritIO()
              .redirectOutput(ProcessBuilder.Redirect.PIPE);
      script.environment().clear();
      script.environment().putAll(environment);
      var process = script.start();
      process.inputReader().lines().map(Path::of).forEach(files::add);
      if (process.waitFor() != 0) {
        throw missing(SCRIPT + " could not make it");
      }
    }
    return files;
  }

  LlamaProgram command(Path program, String apiKey) {
    var variables = passedOn();
    variables.put(LlamaProgram.API_KEY, apiKey);
    return new LlamaProgram(List.of(program.toString()), variables);
  }

  /** Whether the program is the script of a checkout or package. */
  public static boolean isScript(Path program) {
    return program.endsWith(SCRIPT);
  }

  /** The GPUs that the program finds. It uses them by itself. */
  public List<Gpu> findGpus(Path program) throws IOException, InterruptedException {
    return Gpu.list(new LlamaProgram(List.of(program.toString()), passedOn()));
  }

  private Map<String, String> passedOn() {
    var variables = new HashMap<>(environment);
    variables.keySet().removeIf(PASSED_ON.asMatchPredicate().negate());
    return variables;
  }

  private ModelLoadException missing(String why) {
    return new ModelLoadException(
        MISSING,
        "there is no llama-server: %s\nInstall llama.cpp (brew install llama.cpp, or https://github.com/ggml-org/llama.cpp/releases), or name the program with %s."
            .formatted(why, setting));
  }

  private static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}
