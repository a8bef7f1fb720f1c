package network.mandala.operator.agent.decide.git;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.ARun;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.api.Test;

class GitLimitsTest {
  private final AnAgent agent = AnAgent.asking("source: {git: {url: u, previews: Branches}}");

  @Test
  void aFetchThatRunsOutOfTimeAdvisesAFolderWhichNeedsNone() {
    var job = ARun.in("Failed");
    job.getMetadata().setName(GitFetch.due(agent.observed().git(), NOW).orElseThrow().jobName());
    var pushed =
        AnAgent.asking(
            "{runtime: node, source: {artifact: 'demo/hello/source@sha256:%s'}}"
                .formatted("a".repeat(64)));

    var result = GitFetch.of(agent.with(job).observed().git()).result().orElseThrow();

    assertThat(result.path("message").asText()).contains("10 minutes", "push a clone as a folder");
    assertThat(GitFetch.due(pushed.with(job).observed().git(), NOW)).isEmpty();
  }

  @Test
  void theEleventhPullRequestGetsItsPreviewWhenAnotherCloses() {
    var parent = agent.observed().agent();
    var requests = parent.getMetadata().getAnnotations();
    for (int number = 1; number <= 11; number++) {
      requests.put(ResourceAnnotations.PULL_REQUEST_PREFIX + number, "branch ref now");
    }
    assertThat(Preview.of(parent)).extracting(Preview::name).doesNotContain("hello-pr-11");
    assertThat(fetched()).contains("Only 10 of 11 pull requests", "close one");

    requests.remove(ResourceAnnotations.PULL_REQUEST_PREFIX + 3);

    assertThat(Preview.of(parent)).extracting(Preview::name).hasSize(10).contains("hello-pr-11");
    assertThat(fetched()).doesNotContain("pull requests");
  }

  /** A suspended agent has no fetch under way, so the condition is met. */
  private String fetched() {
    var settled = AnAgent.asking("{source: {git: {url: u, previews: Branches}}, suspend: true}");
    settled.observed().agent().setMetadata(agent.observed().agent().getMetadata());
    return GitFetch.condition(settled.observed().git(), NOW).orElseThrow().getMessage();
  }
}
