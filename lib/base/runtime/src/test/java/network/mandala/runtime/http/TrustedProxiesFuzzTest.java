package network.mandala.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.net.InetAddress;
import java.util.List;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class TrustedProxiesFuzzTest {

  static List<String> inputs() {
    return List.of("192.0.2.1, 2001:db8::1,10.0.0.2");
  }

  @MethodSource("inputs")
  @FuzzTest
  void aCallerCannotChooseItsAddress(@NotNull String text) {
    var proxies = new TrustedProxies(List.of("10.0.0.0/8", "fd00::/8"));
    assertThat(proxies.origin("192.0.2.9", List.of(text))).isEqualTo("192.0.2.9");
    assertThat(proxies.origin("10.0.0.1", List.of(text, "192.0.2.9"))).isEqualTo("192.0.2.9");
    assertThat(InetAddress.ofLiteral(proxies.origin("10.0.0.1", List.of(text)))).isNotNull();
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::aCallerCannotChooseItsAddress);
  }
}
