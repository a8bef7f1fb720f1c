package network.mandala.wallet.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.wallet.chain.BlockHeaders.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The clients of ARC and of block headers against servers that speak as those do. */
class ChainServicesTest {
  private static final WalletKey KEY = WalletKey.parse("22".repeat(32));
  private static final Duration SHORT = Duration.ofSeconds(1);

  private FakeArc server;
  private FakeHeaders headers;
  private Arc arc;
  private PlayCoins.Paid paid;
  private Map<TxId, Transaction> sources;

  @BeforeEach
  void start() throws IOException {
    server = new FakeArc();
    headers = new FakeHeaders();
    arc = new Arc(server.url(), FakeArc.TOKEN, SHORT);
    paid = new PlayCoins(KEY).pay(10, PaymentKeys.lockingScript(KEY.publicKey()));
    sources = Map.of(paid.utxo().id(), paid.utxo());
  }

  @AfterEach
  void stop() {
    arc.close();
    server.close();
    headers.close();
  }

  @ParameterizedTest
  @CsvSource({
    "SEEN_ON_NETWORK, Seen",
    "ACCEPTED_BY_NETWORK, Pending",
    "MINED, Mined",
    "DOUBLE_SPEND_ATTEMPTED, Contested",
    "REJECTED, Rejected",
    "SEEN_IN_ORPHAN_MEMPOOL, Pending",
    "MINED_IN_STALE_BLOCK, Pending",
    "QUEUED, Pending",
    "RECEIVED, Pending",
    "STORED, Pending",
    "ANNOUNCED_TO_NETWORK, Pending",
    "REQUESTED_BY_NETWORK, Pending",
    "SENT_TO_NETWORK, Pending",
    "UNKNOWN, Pending",
    "SOMETHING_NEW, Pending"
  })
  void everyStatusHasAMeaning(String status, String report) {
    server.says(paid.id(), status);

    assertThat(arc.submit(paid.transaction(), sources).getClass().getSimpleName())
        .isEqualTo(report);
    assertThat(arc.status(paid.id()).getClass().getSimpleName()).isEqualTo(report);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 460, 461, 462, 463, 464, 465, 466, 467, 468, 469, 471, 472, 473, 499})
  void itsOwnErrorsAreRefusals(int code) {
    server.refuses(paid.id(), code);

    assertThat(arc.submit(paid.transaction(), sources))
        .isInstanceOfSatisfying(
            BroadcastStatus.Refused.class,
            refused -> assertThat(refused.why()).contains("(ARC " + code + ": as the test wants"));
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 403, 409, 418, 429, 500, 502, 503, 301})
  void everythingElseIsNoAnswer(int status) {
    server.fails(status);

    assertThatThrownBy(() -> arc.submit(paid.transaction(), sources))
        .isInstanceOf(ChainServiceUnavailable.class)
        .hasMessageNotContaining(FakeArc.TOKEN);
  }

  /** What it spends is not there any more. */
  @ParameterizedTest
  @CsvSource({"MINED, Mined", "SEEN_ON_NETWORK, Seen", "REJECTED, Refused"})
  void whatIsKnownIsNotRefusedWhenItComesAgain(String status, String report) {
    server.says(paid.id(), status);
    arc.submit(paid.transaction(), sources);
    server.refuses(paid.id(), 460);

    assertThat(arc.submit(paid.transaction(), sources).getClass().getSimpleName())
        .isEqualTo(report);
  }

  @Test
  void whatItDoesNotKnowIsNoRefusal() {
    assertThat(arc.status(paid.id())).isInstanceOf(BroadcastStatus.NotKnown.class);
  }

  /** The successor of ARC: other routes, other words, and nobody waits there. */
  @ParameterizedTest
  @CsvSource({
    "SEEN_ON_NETWORK, Seen",
    "SEEN_MULTIPLE_NODES, Seen",
    "ACCEPTED_BY_NETWORK, Pending",
    "PENDING_RETRY, Pending",
    "STUMP_PROCESSING, Pending",
    "MINED, Mined",
    "IMMUTABLE, Mined",
    "DOUBLE_SPEND_ATTEMPTED, Contested",
    "REJECTED, Rejected"
  })
  void anArcadeIsAskedAsOne(String status, String report) throws IOException {
    try (var arcade = FakeArc.arcade();
        var client = new Arc(arcade.url(), FakeArc.TOKEN, SHORT)) {
      assertThat(client.status(paid.id())).isInstanceOf(BroadcastStatus.NotKnown.class);
      arcade.says(paid.id(), status);

      assertThat(client.submit(paid.transaction(), sources).getClass().getSimpleName())
          .isEqualTo(report);
      assertThat(client.status(paid.id()).getClass().getSimpleName()).isEqualTo(report);
    }
  }

  @Test
  void whatAnArcadeRefusesHasTheNumberOfArc() throws IOException {
    try (var arcade = FakeArc.arcade();
        var client = new Arc(arcade.url(), FakeArc.TOKEN, SHORT)) {
      arcade.refuses(paid.id(), 465);

      assertThat(client.submit(paid.transaction(), sources))
          .isEqualTo(
              new BroadcastStatus.Refused("its fee is too low (ARC 465: as the test wants it)"));
    }
  }

  @Test
  void anAddressWithoutEitherIsNoAnswer() {
    try (var wrong = new Arc(headers.url(), FakeHeaders.TOKEN, SHORT)) {
      assertThatThrownBy(() -> wrong.status(paid.id()))
          .isInstanceOf(ChainServiceUnavailable.class)
          .hasMessageContaining("neither ARC nor Arcade");
    }
  }

  @Test
  void silenceAndAbsenceAreNoAnswer() throws IOException {
    server.takes(8000);
    assertThatThrownBy(() -> arc.status(paid.id()))
        .isInstanceOf(ChainServiceUnavailable.class)
        .hasMessageContaining("in time");
    try (var nobody = new Arc(URI.create("http://127.0.0.1:9"), "", SHORT)) {
      assertThatThrownBy(() -> nobody.status(paid.id()))
          .isInstanceOf(ChainServiceUnavailable.class)
          .hasMessageContaining("cannot be reached");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "CONFIRMED, ON_LONGEST_CHAIN",
    "INVALID, NOT_ON_IT",
    "UNABLE_TO_VERIFY, NOT_KNOWN_YET"
  })
  void headersSayWhatTheyKnow(String state, Verdict verdict) {
    headers.saysOfAll(state);
    try (var service = headersService()) {
      assertThat(service.check(paid.roots())).isEqualTo(verdict);
      assertThat(service.check(Set.of())).isEqualTo(Verdict.NOT_ON_IT);
    }
  }

  /** More than 6 blocks above its tip, the service calls every root invalid. */
  @ParameterizedTest
  @CsvSource({"0, ON_LONGEST_CHAIN", "1, NOT_KNOWN_YET", "6, NOT_KNOWN_YET", "7, NOT_KNOWN_YET"})
  void aRootAboveTheTipOfTheHeadersIsNotWrong(int above, Verdict verdict) {
    headers.isAt(PlayCoins.HEIGHT - above);
    try (var service = headersService()) {
      assertThat(service.check(paid.roots())).isEqualTo(verdict);
    }
  }

  @Test
  void oneRootThatIsWrongIsEnoughWhereAnotherIsNotKnownYet() {
    var roots = new HashSet<>(paid.roots());
    roots.add(new ChainRoot(PlayCoins.HEIGHT + 1000, new TxId("ab".repeat(32))));
    try (var service = headersService()) {
      assertThat(service.check(roots)).isEqualTo(Verdict.NOT_KNOWN_YET);
      headers.denies(paid.roots().iterator().next().root());
      assertThat(service.check(roots)).isEqualTo(Verdict.NOT_ON_IT);
    }
  }

  /** While its database fails, the service says CONFIRMED of all, and nothing of each. */
  @Test
  void whatTheHeadersServiceDidNotLookUpIsNotConfirmed() {
    headers.databaseFails(true);
    try (var service = headersService()) {
      assertThatThrownBy(() -> service.check(paid.roots()))
          .isInstanceOf(ChainServiceUnavailable.class)
          .hasMessageContaining("unexpected response");
    }
  }

  private BlockHeadersService headersService() {
    return new BlockHeadersService(headers.url(), FakeHeaders.TOKEN, SHORT);
  }

  @Test
  void headersThatSaySomethingElseSayNothing() {
    try (var service = new BlockHeadersService(headers.url(), FakeHeaders.TOKEN, SHORT);
        var stranger = new BlockHeadersService(headers.url(), "wrong", SHORT)) {
      assertThatThrownBy(() -> stranger.check(paid.roots()))
          .isInstanceOf(ChainServiceUnavailable.class)
          .hasMessageContaining("check its token");
      headers.saysOfAll("MAYBE");
      assertThatThrownBy(() -> service.check(paid.roots()))
          .isInstanceOf(ChainServiceUnavailable.class);
      headers.answersWith(400);
      assertThatThrownBy(() -> service.check(paid.roots()))
          .isInstanceOf(ChainServiceUnavailable.class);
    }
  }
}
