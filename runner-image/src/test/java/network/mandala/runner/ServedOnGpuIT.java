package network.mandala.runner;

import static network.mandala.runner.Client.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.ledger.testing.ServiceImage;
import network.mandala.model.BigramModel;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A true llama-server with Vulkan, on Mesa's device in software. Its image takes minutes, and so do
 * its first words: the test is skipped where nobody has made the image.
 */
class ServedOnGpuIT {
  @BeforeAll
  static void needsTheImage() {
    assumeTrue(
        ServiceImage.isMade("llama-gpu"), "no image: cluster/service-images.sh llama-gpu makes it");
  }

  @Test
  void aModelSaysTheSameThere(@TempDir Path folder) throws IOException {
    var file = folder.resolve("tiny.gguf");
    BigramModel.write(file, "tick tock ".repeat(2000));
    var settings =
        Settings.read(
            Map.of(
                "RUNNER_BACKEND", "llama_cpp",
                "RUNNER_MODEL_FILE", file.toString(),
                "RUNNER_GPUS", "1",
                "RUNNER_TIMEOUT_SECONDS", "300",
                "RUNNER_PORT", "0"));
    var runner =
        new RunnerProcess(
            settings,
            LlamaOnThisMachine.programWithGpu(),
            why -> {
              throw why;
            });
    try {
      runner.start();

      var answer =
          json(
              Client.of(runner)
                  .post("/infer", "{\"requestId\":\"r1\",\"prompt\":\"tick\",\"maxTokens\":5}"));
      assertThat(answer.path("output").asText()).isEqualTo(" tock tick tock tick tock");
    } finally {
      runner.close();
    }
  }
}
