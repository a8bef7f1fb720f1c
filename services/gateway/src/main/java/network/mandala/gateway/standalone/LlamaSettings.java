package network.mandala.gateway.standalone;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.gateway.config.GatewayConfig;
import network.mandala.inference.client.RunnerKind;
import network.mandala.legacy.FedAiVariables;
import network.mandala.llama.SandboxPaths;
import network.mandala.runtime.config.Variables;
import network.mandala.runtime.sandbox.Isolation;

/**
 * How the node runs a llama-server of its own.
 *
 * @param program null to look for one
 * @param memoryMebibytes 0 for no limit
 * @param environment the node's variables without its settings, which hold its keys
 */
record LlamaSettings(
    Path file,
    String modelId,
    Path program,
    int contextWindow,
    int callers,
    int threads,
    int memoryMebibytes,
    Isolation isolation,
    Map<String, String> environment) {
  static final String MODEL = "NODE_MODEL_PATH";
  static final String PROGRAM = "NODE_LLAMA_SERVER";
  static final String CONTEXT = "NODE_LLAMA_CONTEXT_TOKENS";
  static final String THREADS = "NODE_LLAMA_THREADS";
  static final String MEMORY = "NODE_LLAMA_MEMORY_MIB";
  static final String ISOLATION = "NODE_LLAMA_ISOLATION";
  static final Set<String> NAMES = Set.of(MODEL, PROGRAM, CONTEXT, THREADS, MEMORY, ISOLATION);

  static final String HELP =
      """

      With NODE_RUNNER=llama_cpp, these make the node run llama-server itself:
        NODE_MODEL_PATH                 the GGUF file
        NODE_LLAMA_SERVER               the program (default: on the PATH, else that of the checkout or full package)
        NODE_LLAMA_CONTEXT_TOKENS       tokens of a prompt and its output, from 1 to 16777216 (default 4096)
        NODE_LLAMA_THREADS              an integer from 1 to 512 (default: one per processor)
        NODE_LLAMA_MEMORY_MIB           what it may allocate on Linux, from 1 to 16777216 (default: no limit)
        NODE_LLAMA_ISOLATION            auto isolates it if bubblewrap works, require fails if not, off never does (default auto)
      """;

  /** The limits of llama.cpp. */
  private static final int MAX_CALLERS = 256;

  private static final int MAX_THREADS = 512;
  private static final int MAX_SIZE = 1 << 24;

  static boolean isWanted(Map<String, String> given) {
    return !given.getOrDefault(MODEL, "").isBlank();
  }

  /** Reads no file, and leaves what is wrong in {@code problems}. */
  static LlamaSettings read(Map<String, String> given, GatewayConfig config, Problems problems) {
    var in = new Variables(given, "");
    var runner = config.runner();
    if (runner.kind() != RunnerKind.LLAMA_CPP) {
      problems.add(MODEL + ": needs NODE_RUNNER=llama_cpp");
    }
    // "fedai setup" writes the default URL, so that one is no sign of an external server.
    if (!runner.url().toString().equals(FedAiVariables.NODE_RUNNER_URL.fallback())) {
      problems.add(
          MODEL
              + ": starts a llama-server, but NODE_LLAMA_CPP_URL or NODE_RUNNER_URL names an external one; keep only one of them");
    }
    if (config.limits().concurrency() > MAX_CALLERS) {
      problems.add("NODE_CAPACITY_MAX: must be at most %d with %s".formatted(MAX_CALLERS, MODEL));
    }
    var file = in.text(MODEL, "");
    var program = in.text(PROGRAM, "");
    var environment = new HashMap<>(given);
    environment.keySet().removeIf(name -> name.matches("(NODE|ROUTER|OTEL)_.*"));
    return new LlamaSettings(
        SandboxPaths.absolute(Path.of(file)),
        runner.model().isEmpty()
            ? file.replaceAll("^.*/|(?i)(?<=[^/])\\.gguf$", "")
            : runner.model(),
        program.isEmpty() ? null : Path.of(program),
        number(in, CONTEXT, MAX_SIZE, problems).orElse(runner.contextWindow()),
        config.limits().concurrency(),
        number(in, THREADS, MAX_THREADS, problems)
            .orElseGet(Runtime.getRuntime()::availableProcessors),
        number(in, MEMORY, MAX_SIZE, problems).orElse(0),
        isolation(in, problems),
        Map.copyOf(environment));
  }

  private static Isolation isolation(Variables in, Problems problems) {
    try {
      return Isolation.valueOf(in.text(ISOLATION, "auto").toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException _) {
      problems.add(ISOLATION + ": must be auto, require or off");
      return Isolation.REQUIRE;
    }
  }

  private static Optional<Integer> number(Variables in, String name, int max, Problems problems) {
    var text = in.text(name, "");
    if (text.matches("[1-9]\\d{0,8}") && Integer.parseInt(text) <= max) {
      return Optional.of(Integer.parseInt(text));
    }
    if (!text.isEmpty()) {
      problems.add("%s: must be an integer from 1 to %d".formatted(name, max));
    }
    return Optional.empty();
  }
}
