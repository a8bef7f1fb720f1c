package network.mandala.wallet.chain;

import static network.mandala.fixtures.StubServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import network.mandala.fixtures.StubServer;
import network.mandala.wallet.chain.BlockHeaders.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sources of block headers that are no Block Headers Service. */
class HeadersAtAddressTest {
  private static final Duration SHORT = Duration.ofSeconds(5);
  private static final int TIP = 900_000;
  private static final ChainRoot RIGHT = new ChainRoot(TIP, new TxId("ab".repeat(32)));
  private static final ChainRoot WRONG = new ChainRoot(TIP, new TxId("cd".repeat(32)));
  private static final ChainRoot LATER = new ChainRoot(TIP + 1, new TxId("ab".repeat(32)));

  private final AtomicInteger asked = new AtomicInteger();
  private final StubServer server = StubServer.start();
  private HeadersAtAddress headers;

  @BeforeEach
  void start() throws IOException {
    headers = new HeadersAtAddress(URI.create(server.url()), "", SHORT);
  }

  @AfterEach
  void stop() {
    headers.close();
    server.close();
  }

  /** The Chaintracks of an Arcade, and WhatsOnChain. */
  @ParameterizedTest
  @CsvSource({"/chaintracks/v2/header/height/, '', merkleRoot", "/block/, /header, merkleroot"})
  void aSourceThatTellsHeadersByHeightIsEnough(String before, String after, String name) {
    serve(before, after, name);

    assertThat(headers.check(Set.of(RIGHT))).isEqualTo(Verdict.ON_LONGEST_CHAIN);
    assertThat(headers.check(Set.of(WRONG))).isEqualTo(Verdict.NOT_ON_IT);
    assertThat(headers.check(Set.of(LATER))).isEqualTo(Verdict.NOT_KNOWN_YET);
    assertThat(headers.check(Set.of(RIGHT, LATER))).isEqualTo(Verdict.NOT_KNOWN_YET);
    assertThat(headers.check(new HashSet<>())).isEqualTo(Verdict.NOT_ON_IT);
  }

  /** Public sources answer so many questions in a second, and no more. */
  @Test
  void whatWasRightAMomentAgoIsNotAskedAgain() {
    serve("/block/", "/header", "merkleroot");
    headers.check(Set.of(RIGHT));
    int before = asked.get();

    headers.check(Set.of(RIGHT));

    assertThat(asked).hasValue(before);
  }

  @Test
  void anAddressWithoutHeadersConfirmsNothing() {
    assertThatThrownBy(() -> headers.check(Set.of(RIGHT)))
        .isInstanceOf(ChainServiceUnavailable.class)
        .hasMessageContaining("not a supported source of block headers");
  }

  @Test
  void aBlockHeadersServiceIsAskedAsOne() throws IOException {
    try (var service = new FakeHeaders();
        var client = new HeadersAtAddress(service.url(), FakeHeaders.TOKEN, SHORT)) {
      var root = new ChainRoot(PlayCoins.HEIGHT, RIGHT.root());
      assertThat(client.check(Set.of(root))).isEqualTo(Verdict.ON_LONGEST_CHAIN);
      service.denies(root.root());
      assertThat(client.check(Set.of(root))).isEqualTo(Verdict.NOT_ON_IT);
    }
  }

  private void serve(String before, String after, String name) {
    server.on(
        before,
        exchange -> {
          asked.incrementAndGet();
          boolean known = exchange.getRequestURI().getPath().equals(before + TIP + after);
          var body =
              (known
                      ? "{\"height\":%d,\"%s\":\"%s\"}".formatted(TIP, name, RIGHT.root().hex())
                      : "{\"error\":\"Header not found\"}")
                  .getBytes(StandardCharsets.UTF_8);
          respond(exchange, known ? 200 : 404, body);
        });
  }
}
