package network.mandala.p2p;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class GossipIT extends HostFixture {
  @Test
  void deliversAMessageToOthersButNotToItsAuthor() throws IOException {
    var first = hosts.aHost().start();
    var messages = new CopyOnWriteArrayList<GossipMessage>();
    first.subscribe(TOPIC, message -> messages.add(message) ? Verdict.ACCEPT : Verdict.IGNORE);
    var second = hosts.aHost().dialing(first).start();
    var heard = heardBy(second);
    awaitJoined(second, first);
    awaitJoined(first, second);

    second.publish(TOPIC, bytes("question"));
    eventually().until(() -> !messages.isEmpty());
    first.publish(TOPIC, bytes("answer"));

    eventually().untilAsserted(() -> assertThat(heard).containsExactly("answer"));
    assertThat(messages)
        .singleElement()
        .usingRecursiveComparison()
        .isEqualTo(new GossipMessage(TOPIC, second.id(), second.id(), bytes("question")));
    assertThat(second.traffic().sentBytes()).isPositive();
    assertThat(second.traffic().receivedBytes()).isPositive();
  }

  @Test
  void forwardsOnlyWhatItsValidatorAccepts() throws IOException {
    var relay = hosts.aHost().start();
    var judged = new CopyOnWriteArrayList<String>();
    relay.subscribe(
        TOPIC,
        message -> {
          judged.add(text(message.data()));
          return Verdict.valueOf(text(message.data())); // throws for "fail"
        });
    var author = hosts.aHost().dialing(relay).start();
    heardBy(author);
    var reader = hosts.aHost().dialing(relay).start();
    var messages = new CopyOnWriteArrayList<GossipMessage>();
    reader.subscribe(TOPIC, message -> messages.add(message) ? Verdict.ACCEPT : Verdict.IGNORE);
    awaitJoined(author, relay);

    author.publish(TOPIC, bytes("IGNORE"));
    author.publish(TOPIC, bytes("REJECT"));
    author.publish(TOPIC, bytes("fail"));
    eventually().until(() -> judged.size() == 3);
    eventually()
        .until(
            () -> {
              author.publish(TOPIC, bytes("ACCEPT"));
              return !messages.isEmpty();
            });

    assertThat(messages)
        .allSatisfy(
            message ->
                assertThat(message)
                    .usingRecursiveComparison()
                    .isEqualTo(new GossipMessage(TOPIC, author.id(), relay.id(), bytes("ACCEPT"))));
  }

  @Test
  void lowersTheScoreForRejectedMessagesButNotForIgnoredOnes() throws IOException {
    var judge = hosts.aHost().start();
    var judged = new CopyOnWriteArrayList<GossipMessage>();
    judge.subscribe(
        TOPIC,
        message -> judged.add(message) ? Verdict.valueOf(text(message.data())) : Verdict.IGNORE);
    var ignored = hosts.aHost().dialing(judge).start();
    var rejected = hosts.aHost().dialing(judge).start();
    heardBy(ignored);
    heardBy(rejected);
    awaitJoined(ignored, judge);
    awaitJoined(rejected, judge);
    awaitJoined(judge, ignored);
    awaitJoined(judge, rejected);

    ignored.publish(TOPIC, bytes("IGNORE"));
    eventually().until(() -> judged.size() == 1);
    rejected.publish(TOPIC, bytes("REJECT"));

    eventually()
        .untilAsserted(
            () ->
                assertThat(judge.peers())
                    .filteredOn(peer -> peer.score() < 0)
                    .extracting(Peer::id)
                    .containsExactly(rejected.id()));
  }

  @Test
  void carriesTheLargestMessageAndRefusesALargerOne() throws IOException {
    var reader = hosts.aHost().start();
    var heard = heardBy(reader);
    var author = hosts.aHost().dialing(reader).start();
    heardBy(author);
    awaitJoined(author, reader);
    var largest = "x".repeat(Host.MAX_MESSAGE_BYTES);

    author.publish(TOPIC, bytes(largest));

    eventually().until(() -> heard.contains(largest));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> author.publish(TOPIC, bytes(largest + "x")))
        .withMessageContaining("the limit is 64512");
  }

  @Test
  void deliversWhatWasPublishedJustBeforeItClosed() throws IOException {
    var reader = hosts.aHost().start();
    var heard = heardBy(reader);
    var author = hosts.aHost().listening().dialing(reader).start();
    heardBy(author);
    awaitJoined(author, reader);

    author.publish(TOPIC, bytes("goodbye"));
    author.close();

    eventually().until(() -> heard.contains("goodbye"));
  }

  @Test
  void introducesPeersThatDoNotFitIntoTheBootstrapPeersMesh() throws IOException {
    var bootstrap = hosts.aHost().start();
    heardBy(bootstrap);
    var others = new ArrayList<Host>();

    for (int i = 0; i < 15; i++) {
      others.add(hosts.aHost().dialing(bootstrap).start());
      heardBy(others.getLast());
    }

    eventually().until(() -> others.stream().anyMatch(host -> host.peers().size() > 6));
    assertThat(bootstrap.peers())
        .as("peers that share loopback lose no score")
        .hasSize(15)
        .allMatch(peer -> peer.score() >= 0);
  }
}
