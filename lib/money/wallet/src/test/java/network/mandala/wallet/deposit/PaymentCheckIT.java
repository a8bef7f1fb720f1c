package network.mandala.wallet.deposit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.deposit.JdbiPaymentChecks;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.wallet.chain.StandInArcade;
import network.mandala.wallet.chain.StandInChain;
import network.mandala.wallet.chain.StandInIndex;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaymentCheckIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private DepositRig rig;

  @BeforeEach
  void start() throws IOException {
    rig = new DepositRig(mysql.ledger(), Network.MAIN);
  }

  @Test
  void aRequestInTheLedgerIsAnsweredWithOneFindingForEachPart() throws IOException {
    var checks = new JdbiPaymentChecks(mysql.ledger().database());
    rig.watch(Duration.ofSeconds(1));
    rig.checker().answerRequest();
    long id = checks.request();
    assertThat(checks.findAnswer(id)).isEmpty();

    rig.checker().answerRequest();

    assertThat(checks.findAnswer(id).orElseThrow())
        .allMatch(finding -> finding.result() == PaymentFinding.Result.OK)
        .extracting(PaymentFinding::subject)
        .containsExactly("arc", "headers", "index", "chain", "watcher", "wallet");
    assertThat(checks.findAnswer(id).orElseThrow())
        .extracting(PaymentFinding::detail)
        .contains("index and headers agree");
  }

  @Test
  void oneRunAnswersEveryRequestThatWaitsWhenItEnds() {
    var checks = new JdbiPaymentChecks(mysql.ledger().database());
    var ids = new ArrayList<>(List.of(checks.request(), checks.request()));
    var findings = List.of(new PaymentFinding("main", "arc", PaymentFinding.Result.OK, "up", ""));

    checks.answer(
        () -> {
          ids.add(checks.request());
          return findings;
        });
    checks.answer(List::of);

    assertThat(ids)
        .hasSize(3)
        .allSatisfy(id -> assertThat(checks.findAnswer(id)).contains(findings));
  }

  @Test
  void onlyTheReplicaThatWatchesAnswersSoThatTheIndexsRateHolds() throws IOException {
    var checks = new JdbiPaymentChecks(mysql.ledger().database());
    rig.watch(Duration.ofSeconds(1));
    long id = checks.request();

    try (var other = rig.replica(mysql.ledger().database())) {
      rig.step(other);
      rig.checker(other).answerRequest();
    }
    assertThat(checks.findAnswer(id)).isEmpty();

    rig.checker().answerRequest();
    assertThat(checks.findAnswer(id)).isPresent();
  }

  @Test
  void anotherReplicaReturnsTheFindingsOfTheOneThatWatches() throws IOException {
    var watcher = rig.checker();
    rig.watch(Duration.ofSeconds(1));
    rig.indexUrl = URI.create(rig.index.url() + "/wrong");

    try (var other = rig.replica(mysql.ledger().database())) {
      // The HTTP client needs the common pool, which has one thread on two cores.
      var findings =
          CompletableFuture.supplyAsync(rig.checker(other)::request, Thread::startVirtualThread);
      await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () -> {
                watcher.answerRequest();
                return findings.isDone();
              });

      assertThat(findings.join()).contains(watcher.run());
    }
  }

  @ParameterizedTest
  @CsvSource({"401, Set main-index in the Secret", "429, requestsPerSecond", "503, main.indexUrl"})
  void eachRefusalHasItsRemedy(int status, String remedy) throws IOException {
    rig.index.fails(status);

    assertThat(problems()).singleElement().asString().startsWith("index").contains(remedy);
  }

  @Test
  void theKeyIsSentWithoutBearer(@TempDir Path folder) throws IOException {
    rig.indexKey = Files.writeString(folder.resolve("key"), StandInIndex.KEY + "\r\n");

    assertThat(problems()).isEmpty();
    assertThat(rig.index.asked())
        .extracting(StandInIndex.Asked::authorization)
        .containsOnly(StandInIndex.KEY);
  }

  @Test
  void aSecretWithoutTheKeyMeansTheFreeRate(@TempDir Path folder) throws IOException {
    rig.indexKey = folder.resolve("missing");

    assertThat(problems()).isEmpty();
  }

  @Test
  void aServiceThatIsDownIsNamed() throws IOException {
    rig.arcade.close();

    assertThat(problems())
        .satisfiesExactly(
            arc -> assertThat(arc).contains("cannot be reached", "main.arcUrl"),
            headers -> assertThat(headers).contains("cannot be reached", "main.headersUrl"));
  }

  @Test
  void aWrongUrlIsNamed() throws IOException {
    rig.indexUrl = URI.create(rig.index.url() + "/api");

    assertThat(problems()).singleElement().asString().contains("status 404", "main.indexUrl");
  }

  @Test
  void servicesOfAnotherNetworkAreNamed() throws IOException {
    var test = new StandInChain(Network.TEST);
    try (var index = new StandInIndex(test, LOOPBACK, rig.clock);
        var arcade = new StandInArcade(test, LOOPBACK)) {
      rig.indexUrl = index.url();
      rig.headersUrl = arcade.url();

      assertThat(problems()).hasSize(2).allMatch(one -> one.contains("not follow BSV mainnet"));
    }
  }

  @Test
  void servicesOnDifferentChainsAreNamed() throws IOException {
    var fork = new StandInChain(Network.MAIN);
    fork.mine(9);
    rig.chain.mine(9);
    try (var arcade = new StandInArcade(fork, LOOPBACK)) {
      rig.headersUrl = arcade.url();

      assertThat(problems()).singleElement().asString().contains("disagree about block 800003");
    }
  }

  @Test
  void headersThatAreBehindAreNamed() throws IOException {
    rig.arcade.lags(40);

    assertThat(problems()).singleElement().asString().contains("headers service is 40 blocks");
  }

  @Test
  void aWatcherThatFallsBehindIsNamed() throws IOException {
    rig.project();
    rig.watch(Duration.ofSeconds(5));
    rig.pass(Duration.ofHours(1));

    assertThat(problems()).singleElement().asString().contains("overdue by 59 minutes");
  }

  private List<String> problems() throws IOException {
    return rig.check().stream()
        .filter(finding -> finding.result() != PaymentFinding.Result.OK)
        .map(finding -> finding.subject() + ": " + finding.detail() + ". " + finding.remedy())
        .toList();
  }
}
