package network.mandala.operator.agent.act;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Optional;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.reconcile.Background;
import network.mandala.operator.registry.TagDigests;
import org.junit.jupiter.api.Test;

class TagWaitersTest {

  @Test
  void anAgentDoesNotTakeAwayTheAnswerThatAnotherWaitsFor() {
    var waiting = AnAgent.asking("source: {image: a}").observed().agent();
    var running = AnAgent.asking("source: {image: a}").observed().agent();
    running.getMetadata().setUid("another");
    try (var tags =
        new TagDigests(
            (repository, tag) -> Optional.of("sha256:1"),
            Clock.fixed(AnAgent.NOW, ZoneOffset.UTC),
            Background.THREADS)) {
      var waiters = new TagWaiters(tags);
      waiters.ask(waiting, "a");
      await().until(() -> tags.find("a").isPresent());

      waiters.forget(running);
      assertThat(tags.find("a")).isPresent();

      waiters.forget(waiting);
      assertThat(tags.find("a")).isEmpty();
    }
  }
}
