package network.mandala.activator.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import network.mandala.fuzz.Mutations;
import network.mandala.proxy.EdgeRequest;
import network.mandala.proxy.HttpHead;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class EdgeRequestFuzzTest {

  static List<String> inputs() {
    return List.of(
        "POST /app/a?b HTTP/1.1\r\nHost: a:80\r\nContent-Length: 1\r\nConnection: upgrade, x\r\nUpgrade: websocket\r\n\r\nx",
        "GET /app?x HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
  }

  @MethodSource("inputs")
  @FuzzTest
  void isRefusedOrForwardedAsExactlyOneRequest(@NotNull String text) throws IOException {
    HttpHead head;
    EdgeRequest request;
    try {
      head =
          HttpHead.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
              .orElse(null);
      request = head == null ? null : EdgeRequest.of(head, InetAddress.getLoopbackAddress(), "id");
    } catch (HttpHead.Malformed _) {
      return;
    }
    if (request instanceof EdgeRequest.Pass pass) {
      var forwarded =
          HttpHead.read(new ByteArrayInputStream(pass.request().closing())).orElseThrow();
      assertThat(forwarded.rest()).isEmpty();
      assertThat(forwarded.host()).isEqualTo(head.host());
      for (var framing : List.of("content-length", "transfer-encoding")) {
        assertThat(forwarded.value(framing)).isEqualTo(head.value(framing));
      }
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::isRefusedOrForwardedAsExactlyOneRequest);
  }
}
