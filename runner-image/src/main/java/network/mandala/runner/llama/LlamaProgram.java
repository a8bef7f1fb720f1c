package network.mandala.runner.llama;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.model.ModelFile;

/**
 * How llama-server is started.
 *
 * @param command the program, with what must come before its own arguments
 * @param environment beside the path
 */
public record LlamaProgram(List<String> command, Map<String, String> environment) {
  /** As it is installed in the image. */
  public static final LlamaProgram INSTALLED =
      new LlamaProgram(List.of("/usr/bin/llama-server"), Map.of("LANG", "C.UTF-8"));

  private static final int STEP = 512;

  /** What it serves, and to how many at once. */
  record Load(
      Path file,
      ModelFile model,
      String modelId,
      int contextWindow,
      int callers,
      int threads,
      List<Gpu> gpus) {}

  /** Writes which GPUs it can use, and ends. */
  ProcessBuilder gpuList() {
    var words = new ArrayList<>(command);
    words.add("--list-devices");
    return process(words);
  }

  ProcessBuilder process(Load load, int port) {
    var words = new ArrayList<>(command);
    words.addAll(
        List.of(
            "--model",
            load.file().toString(),
            "--alias",
            load.modelId(),
            "--host",
            "127.0.0.1",
            "--port",
            Integer.toString(port),
            "--parallel",
            Integer.toString(load.callers()),
            "--ctx-size",
            Long.toString((long) load.contextWindow() * load.callers()),
            "--threads",
            Integer.toString(load.threads()),
            "--offline",
            "--no-ui",
            "--no-slots",
            // For us: it is answered by the thread that does the work, so it shows whether that
            // hangs.
            "--metrics",
            // Nobody learns from the time of an answer what others have asked before. Calls that
            // may reuse a slot say so: see Slots.
            "--no-cache-prompt",
            "--cache-ram",
            "0",
            "--log-verbosity",
            "1"));
    if (!load.gpus().isEmpty()) {
      // One that is named and gone is an error; else the processors would take over its work.
      var ids = load.gpus().stream().map(Gpu::id).collect(Collectors.joining(","));
      words.addAll(List.of("--device", ids, "--gpu-layers", "all", "--fit", "off"));
    }
    if (load.model().embeds()) {
      // A text is read in one step.
      var whole = Integer.toString(load.contextWindow());
      words.addAll(List.of("--embeddings", "--batch-size", whole, "--ubatch-size", whole));
    } else {
      // Callers take turns after each step of a long prompt.
      words.addAll(List.of("--batch-size", Integer.toString(STEP)));
    }
    return process(words);
  }

  private ProcessBuilder process(List<String> words) {
    var builder = new ProcessBuilder(words).redirectErrorStream(true);
    var variables = builder.environment();
    var path = variables.getOrDefault("PATH", "/usr/bin");
    variables.clear();
    variables.put("PATH", path);
    variables.putAll(environment);
    return builder;
  }
}
