package network.mandala.admin.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DomainCheckTest {

  @ParameterizedTest
  @CsvSource({
    "203.0.113.7, 203.0.113.7, ''",
    "127.0.1.1, 203.0.113.7, ''",
    "198.51.100.1, 198.51.100.1, 198.51.100.1"
  })
  void acceptsRecordsThatLeadHere(String apex, String wildcard, String publicAddress) {
    assertThat(check(apex, wildcard).requireAddress("example.com", publicAddress))
        .isEqualTo(wildcard);
  }

  @ParameterizedTest
  @CsvSource({
    "203.0.113.7, '', create an A record for *.example.com",
    "'', 203.0.113.7, create an A record for example.com",
    "198.51.100.1, 203.0.113.7, example.com resolves to 198.51.100.1",
    "203.0.113.7, 203.0.113.7 198.51.100.1, bridge.example.com resolves to 198.51.100.1",
    "127.0.0.1, 127.0.0.1, resolves to 127.0.0.1",
    "203.0.113.7, 203.0.113.7 2001:db8::1, remove the AAAA record for *.example.com"
  })
  void namesTheRecordToCorrect(String apex, String wildcard, String problem) {
    assertThatThrownBy(() -> check(apex, wildcard).requireAddress("example.com", ""))
        .hasMessageContaining(problem);
  }

  private static DomainCheck check(String apex, String wildcard) {
    return new DomainCheck(
        host -> addresses(host.equals("example.com") ? apex : wildcard),
        Set.copyOf(addresses("127.0.0.1 203.0.113.7")));
  }

  private static List<InetAddress> addresses(String text) {
    return Stream.of(text.split(" "))
        .filter(word -> !word.isEmpty())
        .map(InetAddress::ofLiteral)
        .toList();
  }
}
