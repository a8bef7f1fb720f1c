package network.mandala.operator.agent.decide.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.http.Json;
import network.mandala.operator.agent.AnAgent;
import network.mandala.tenant.service.push.RollbackTarget;
import org.junit.jupiter.api.Test;

class KeptReleasesTest {
  private List<Release> releases = List.of();

  @Test
  void releasesOfAnEarlierOperatorAreNumberedFromTheOldest() {
    var stored =
        Stream.of("rc", "rb", "ra")
            .map(id -> new Release(id, "a", null, "h", null, ReleaseState.SUPERSEDED, null, null))
            .toList();

    assertThat(Releases.numbered(stored))
        .map(it -> it.id() + it.number())
        .containsExactly("rc3", "rb2", "ra1");
  }

  @Test
  void aDisplacedReleaseReturnsWhenItsSourceIsPushedAgain() {
    var first = push("a:0");
    for (int version = 1; version <= 10; version++) {
      push("a:" + version);
    }

    assertThatThrownBy(() -> RollbackTarget.of(agent(), first))
        .hasMessageContaining("push its source again");

    assertThat(push("a:0")).isEqualTo(first);
    assertThat(RollbackTarget.of(agent(), first)).isEqualTo(first);
    assertThat(releases).hasSize(10);
  }

  private String push(String image) {
    var target = AnAgent.asking("source: {image: '%s'}".formatted(image)).target(image);
    releases =
        Releases.withState(
            Releases.record(releases, target, AnAgent.NOW, null, null),
            target.id(),
            ReleaseState.ACTIVE);
    return target.id();
  }

  private Agent agent() {
    return AnAgent.asking("source: {image: a}")
        .with(Json.PLAIN.convertValue(Map.of("releases", releases), AgentStatus.class))
        .observed()
        .agent();
  }
}
