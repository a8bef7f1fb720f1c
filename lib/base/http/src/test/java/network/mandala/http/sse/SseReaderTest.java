package network.mandala.http.sse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SseReaderTest {
  @Test
  void readsWhatTheWriterWrites() throws IOException {
    var out = new ByteArrayOutputStream();
    var writer = new SseWriter(out);
    writer.retry(500);
    writer.event(7, "log", " é\n\nb");
    writer.ping();
    writer.event("", "[DONE]");

    var reader = reader(out.toString(StandardCharsets.UTF_8));

    assertThat(reader.next()).isEqualTo(new SseReader.Event("7", "log", " é\n\nb"));
    assertThat(reader.next()).isEqualTo(new SseReader.Event("7", "message", "[DONE]"));
    assertThat(reader.next()).isNull();
  }

  @Test
  void acceptsCrLfAndALastEventWithoutABlankLine() throws IOException {
    var reader = reader("event: empty\r\n\r\ndata:1\r\n\r\ndata: [DONE]");

    assertThat(reader.next()).isEqualTo(new SseReader.Event("", "message", "1"));
    assertThat(reader.next().isDone()).isTrue();
  }

  @Test
  void rejectsALargeEventWhetherInOneLineOrMany() {
    assertThatThrownBy(reader("x".repeat(101))::next).hasMessageContaining("100 bytes");
    assertThatThrownBy(reader("data: x\n".repeat(100))::next).hasMessageContaining("100 bytes");
  }

  @Test
  void doesNotQuoteInvalidJson() {
    assertThatThrownBy(() -> reader("data: secret").next().json())
        .hasMessageNotContaining("secret")
        .hasNoCause();
  }

  private static SseReader reader(String text) {
    return new SseReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), 100);
  }
}
