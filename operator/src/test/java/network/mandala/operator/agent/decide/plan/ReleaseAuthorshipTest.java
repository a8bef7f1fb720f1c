package network.mandala.operator.agent.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseAuthorshipTest {
  @ParameterizedTest
  @CsvSource({
    "only ada has pushed, old, '', new ada, ada, 1Gi, ada, ",
    "bob resized during the build, old, '', new ada, bob, 2Gi, ada, bob",
    "bob changed nothing of the release, old, '', new ada, bob, 1Gi, ada, ",
    "bob resized after the build, new, '', new ada, bob, 2Gi, bob, ",
    "bob pushed with an older client, old, '', old ada, bob, 1Gi, bob, ",
    "bob resized during the build of a commit, old, 'commit: abc', '', bob, 2Gi, , bob"
  })
  void aReleaseBelongsToWhoeverPushedItsSource(
      String story,
      String sourceBefore,
      String commit,
      String pushed,
      String lastWriter,
      String memory,
      String author,
      String alsoBy) {
    var before = built(AnAgent.asking("{resources: {memory: 1Gi}}"), sourceBefore);
    var releases = Releases.record(List.of(), before, AnAgent.NOW, "eve", null);
    var agent =
        AnAgent.asking(
                "{source: {artifact: new, %s}, resources: {memory: %s}}".formatted(commit, memory))
            .generation(3)
            .recorded(before)
            .with(Json.PLAIN.convertValue(Map.of("releases", releases), AgentStatus.class));
    var observed = agent.observed();
    observed
        .agent()
        .getMetadata()
        .setAnnotations(
            Map.of(
                ResourceAnnotations.SOURCE_PUSHED_BY,
                pushed,
                ResourceAnnotations.PUSHED_BY,
                lastWriter,
                ResourceAnnotations.PUSHED_GENERATION,
                "3"));

    var release =
        ReleaseProgress.advance(observed, built(agent, "new"), true, AnAgent.NOW).getFirst();

    assertThat(release.createdBy()).as(story).isEqualTo(author);
    assertThat(release.change().alsoBy()).as(story).isEqualTo(alsoBy);
  }

  private static Target built(AnAgent agent, String source) {
    var target = agent.target(source + "@sha256:" + "0".repeat(64));
    return new Target(target.id(), target.content(), source, "key");
  }
}
