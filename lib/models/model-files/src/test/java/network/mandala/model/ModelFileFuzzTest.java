package network.mandala.model;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/**
 * Any bytes at all, taken for a model: read or refused, and nothing else. An ordinary build runs
 * the recorded inputs; {@code JAZZER_FUZZ=1 mvn test -Dtest=ModelFileFuzzTest} looks for new ones.
 */
class ModelFileFuzzTest {
  @FuzzTest(maxDuration = "2m")
  void headers(byte[] bytes) throws IOException {
    try {
      var model = ModelFile.read(new ByteArrayInputStream(bytes), bytes.length);
      if (model.parameters() < 1 || model.contextWindow() < 0) {
        throw new AssertionError("read as " + model);
      }
    } catch (InvalidModel refused) {
      if (refused.getMessage().isBlank()) {
        throw new AssertionError("refused without a reason", refused);
      }
    }
  }
}
