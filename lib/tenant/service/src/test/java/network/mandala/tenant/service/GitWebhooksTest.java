package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;

class GitWebhooksTest {
  private static final String PULL =
      "{pull_request: {number: 7, state: %s, base: {ref: main, repo: {id: 1}}, head: {repo: %s}}, repository: {default_branch: main}}";
  private static final String MERGE =
      "{object_kind: merge_request, project: {default_branch: main}, object_attributes: {iid: 7, state: opened, target_branch: %s, source_project_id: 1, target_project_id: 1}}";

  @Test
  void onlyAPushToTheFollowedBranchFetches() {
    assertThat(
            patch("None", "{ref: refs/heads/main, after: a, repository: {default_branch: main}}"))
        .contains("requestedAt");
    assertThat(patch("None", "{ref: refs/heads/main, after: a, project: {default_branch: main}}"))
        .contains("requestedAt");
    assertThat(
            patch("None", "{ref: refs/heads/idea, after: a, repository: {default_branch: main}}"))
        .isEmpty();
    assertThat(patch("All", "{zen: a ping}")).isEmpty();
  }

  @Test
  void pullRequestsGetPreviewsAsTheAgentAllows() {
    assertThat(patch("Branches", PULL.formatted("open", "{id: 1}")))
        .contains("/7=branch refs/pull/7/head");
    assertThat(patch("Branches", MERGE.formatted("main")))
        .contains("/7=branch refs/merge-requests/7/head");
    assertThat(patch("All", PULL.formatted("open", "null"))).contains("/7=fork");
    assertThat(
            List.of(
                patch("Branches", PULL.formatted("open", "{id: 2}")),
                patch("None", MERGE.formatted("main")),
                patch("All", MERGE.formatted("other")),
                patch("All", PULL.formatted("closed", "{id: 1}"))))
        .containsOnly("");
  }

  private static String patch(String previews, String event) {
    var agent =
        Serialization.unmarshal(
            "metadata: {name: a}\nspec: {source: {git: {url: u, previews: %s}}}"
                .formatted(previews),
            Agent.class);
    return GitWebhooks.patch(
            agent,
            Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + event, Map.class)),
            Instant.EPOCH)
        .map(Object::toString)
        .orElse("");
  }
}
