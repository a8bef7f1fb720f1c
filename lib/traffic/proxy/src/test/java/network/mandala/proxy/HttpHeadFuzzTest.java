package network.mandala.proxy;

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

class HttpHeadFuzzTest {

  static List<String> inputs() {
    return List.of("HTTP/1.1 200 OK\r\nSet-Cookie: a=b\r\nContent-Length: 1\r\n\r\nx");
  }

  @MethodSource("inputs")
  @FuzzTest
  void aResponseIsRefusedOrRelayedUnchanged(@NotNull String text) throws IOException {
    HttpHead head;
    try {
      head =
          HttpHead.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
              .orElseThrow(() -> new HttpHead.Malformed("empty"));
      assertThat(head.status()).isBetween(100, 999);
    } catch (HttpHead.Malformed _) {
      return;
    }
    var relayed = HttpHead.read(new ByteArrayInputStream(head.unchanged())).orElseThrow();
    assertThat(relayed.fields()).isEqualTo(head.fields());
    assertThat(relayed.rest()).isEmpty();
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::aResponseIsRefusedOrRelayedUnchanged);
  }
}
