package network.mandala.llama;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.model.ModelFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LlamaProcessTest {
  @ParameterizedTest
  @CsvSource({
    "exec sleep 600, 0, did not respond for 0 seconds",
    "echo unknown option; exit 3, 600, ended with exit code 3: unknown option"
  })
  void aStartThatHangsOrFailsIsExplained(String script, int seconds, String explanation)
      throws Exception {
    var program = new LlamaProgram(List.of("/bin/sh", "-c", script, "sh"), Map.of());
    var header = new ModelFile("llama", 1, "Q8_0", 4096, false, 1, 1);
    var load = new LlamaProgram.Load(Path.of("a.gguf"), header, "a", 1, 1, 1, List.of());

    try (var client = HttpClient.newHttpClient();
        var process = LlamaProcess.start(client, program, load)) {
      assertThat(process.awaitLoad(Duration.ofSeconds(seconds))).contains(explanation);
    }
  }
}
