package network.mandala.http.sse;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class SseReaderFuzzTest {

  static List<String> inputs() {
    return List.of(": c\r\nid: 1\nevent: a\ndata: {}\ndata: b\n\ndata: [DONE]\n\n");
  }

  @MethodSource("inputs")
  @FuzzTest
  void eventsStayWithinTheLimit(@NotNull String text) {
    var reader = new SseReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), 64);
    try {
      for (var event = reader.next(); event != null; event = reader.next()) {
        assertThat(event.data()).hasSizeLessThanOrEqualTo(64);
      }
    } catch (IOException refused) {
      assertThat(refused.getMessage()).isNotBlank();
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::eventsStayWithinTheLimit);
  }
}
