package network.mandala.inference.client;

import java.util.List;
import java.util.stream.Stream;

/** The protocols of Runners. */
public enum RunnerKind {
  /** The Runner contract: /infer, /models and /health. */
  HTTP("http", "http"),
  /** llama.cpp's native API. */
  LLAMA_CPP("llama_cpp", "llama-model"),
  /** vLLM's OpenAI-compatible API. */
  VLLM("vllm", "vllm-model"),
  /** OpenAI's API, with its standard fields only. */
  OPENAI("openai", "openai-model"),
  /** Canned output, without a server. */
  MOCK("mock", "mock-model");

  private final String word;
  private final String defaultModel;

  RunnerKind(String word, String defaultModel) {
    this.word = word;
    this.defaultModel = defaultModel;
  }

  public String word() {
    return word;
  }

  String defaultModel() {
    return defaultModel;
  }

  public static List<String> words() {
    return Stream.of(values()).map(RunnerKind::word).toList();
  }

  public static RunnerKind of(String word) {
    return Stream.of(values()).filter(kind -> kind.word.equals(word)).findFirst().orElse(HTTP);
  }
}
