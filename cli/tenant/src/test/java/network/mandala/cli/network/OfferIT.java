package network.mandala.cli.network;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import network.mandala.cli.CommandRun;
import network.mandala.cli.network.EchoExecutor.Conduct;
import network.mandala.http.Json;
import network.mandala.network.buyer.Experience;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.p2p.P2pProgram;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.testing.Lan;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person who buys from workers on the real network program. */
class OfferIT {
  private static final EchoExecutor HONEST =
      new EchoExecutor("tiny", new Quote(500, Terms.POSTPAID), Conduct.HONEST);
  private static final EchoExecutor BANK =
      new EchoExecutor("large", new Quote(40, Terms.PREPAID), Conduct.HONEST);

  @TempDir static Path keys;
  private static TestNetwork network;
  private static PeerId honest;
  private static PeerId cheat;

  @TempDir Path home;
  private CliProcesses cli;

  @BeforeAll
  static void startNetwork() throws IOException {
    network = new TestNetwork(keys);
    network.add(Offerings.ofModel("bank", "large"), BANK);
    honest = network.add(Offerings.ofModel("honest", "tiny"), HONEST);
    cheat =
        network.add(
            Offerings.ofModel("cheat", "tiny"),
            new EchoExecutor("tiny", new Quote(2, Terms.POSTPAID), Conduct.WRONG_HASH));
  }

  @AfterAll
  static void stopNetwork() {
    network.close();
  }

  @BeforeEach
  void arrive() throws IOException {
    cli = new CliProcesses(home).with("MANDALA_BOOTSTRAP", network.address());
  }

  @AfterEach
  void leave() {
    cli.close();
  }

  @Test
  void onlyTheOutputThatMatchesItsReceiptIsPrintedAndAcknowledged() throws IOException {
    var receipt = home.resolve("receipt.json");

    var run =
        cli.start(
                "grüß \u001b[2Jdich",
                "offer --model tiny --max-price 600 - --receipt",
                receipt.toString())
            .end();

    assertThat(run.ok()).isEqualTo("you said: grüß [2Jdich");
    assertThat(run.err())
        .containsSubsequence(
            "2 claims, the best first",
            "cheat did not deliver: its output does not match the hash in its receipt",
            "sent the prompt to honest",
            "no money moved: you signed that you owe honest 499 satoshis")
        .containsPattern("honest +500 +postpaid +none +\\d+ +[\\d.]+ ms +" + honest)
        .doesNotContain("dich");
    assertThat(
            CommandRun.of(
                    "",
                    "receipt verify --executor",
                    honest.publicKey().orElseThrow().hex(),
                    receipt.toString())
                .ok())
        .contains("8 tokens");
    var payer = json(cli.run("payer-key -o json")).get("peerId").asText();
    assertThat(network.acknowledgments())
        .filteredOn(it -> it.author().text().equals(payer))
        .singleElement()
        .matches(it -> it.provider().equals(honest));
    var history = new PurchaseHistory(cli.config()).load();
    assertThat(history.apply(honest)).isEqualTo(new Experience(1, 0));
    assertThat(history.apply(cheat)).isEqualTo(new Experience(0, 1));
    assertThat(Files.getPosixFilePermissions(cli.config().resolve("payer-key.json")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void twoOffersWithOneKeyTakeTurnsAndTheSecondKnowsOfTheFirst() throws IOException {
    var lockFile = Files.createDirectories(cli.config()).resolve("payer-key.lock");
    List<CliProcesses.Running> offers;
    try (var channel =
            FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        var _ = channel.lock()) {
      offers =
          List.of(
              cli.start("", "offer --model large --max-price 40 -o json one"),
              cli.start("", "offer --model large --max-price 40 -o json two"));
      eventually()
          .until(
              () -> offers.stream().allMatch(it -> it.progress().contains("waiting for another")));
    }

    var one = json(offers.get(0).end());
    var two = json(offers.get(1).end());

    assertThat(one.get("output").asText()).isEqualTo("you said: one");
    assertThat(two.get("output").asText()).isEqualTo("you said: two");
    assertThat(one.at("/receipt/payer")).isEqualTo(two.at("/receipt/payer"));
    assertThat(List.of(one, two))
        .extracting(it -> it.at("/claims/0/ownCompletedJobs").asInt())
        .containsExactlyInAnyOrder(0, 1);
    assertThat(offers.get(0).progress())
        .contains("paid 39 satoshis from your prepaid balance at bank");
  }

  /** SIGTERM takes the way of Ctrl-C, and a test that runs in the background cannot send SIGINT. */
  @Test
  void aSignalCancelsTheJob() {
    var offer = cli.start("", "offer --model large --max-price 40", EchoExecutor.ENDLESS);
    eventually().until(() -> offer.progress().contains("sent the prompt to bank"));

    offer.process().destroy();

    var run = offer.end();
    assertThat(run.exitCode()).isNotZero();
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains("bank was asked to cancel the job; it may charge your prepaid balance up to 40");
    assertThat(BANK.jobs())
        .extracting(Job::state)
        .contains(JobState.CANCELLED)
        .doesNotContain(JobState.RUNNING);
  }

  @Test
  void withoutAClaimItSaysWhatThereIs() {
    assertThat(cli.run("offer --model huge --max-price 600 --timeout 5s hello").failed())
        .contains("no provider announces the model huge")
        .containsPattern("large +bank +10 +2 sat/1000 output tokens");
  }

  @Test
  void aNamedPeerThatDoesNotAnswerIsTheOnlyOneTried(@TempDir Path folder) throws IOException {
    String gone;
    try (var other = new TestNetwork(folder)) {
      other.add(Offerings.ofModel("gone", "tiny"));
      gone = other.address();
    }

    assertThat(cli.run("offer --model tiny --max-price 600 hello --bootstrap", gone).failed())
        .contains("mandala: no peer answers at " + gone, "connection refused");
  }

  @Test
  void mdnsFindsTheNetworkWhenThePeersOfLastTimeAreGone(@TempDir Path folder) throws IOException {
    try (var lan = new Lan();
        var local = new TestNetwork(folder)) {
      local.addWithMdns(lan.addMachine(), Offerings.ofModel("neighbor", "tiny"));
      var remembered = new RememberedPeers(cli.config());
      remembered.save(List.of("/ip4/127.0.0.1/tcp/4001"), List.of());
      cli.with("MANDALA_BOOTSTRAP", "")
          .with("MANDALA_P2P", lan.addMachine().launcher(P2pProgram.find(), folder).toString());

      var run = cli.run("providers list");

      assertThat(run.ok()).contains("neighbor");
      assertThat(run.err()).contains("found the network by mDNS");
      assertThat(remembered.load()).singleElement().asString().startsWith(local.address());
    }
  }

  private static JsonNode json(CommandRun run) throws IOException {
    return Json.PLAIN.readTree(run.ok());
  }
}
