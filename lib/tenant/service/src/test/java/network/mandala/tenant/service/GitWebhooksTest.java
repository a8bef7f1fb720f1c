package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;

class GitWebhooksTest {
  private static final String URL = "https://git.test/ada/shop.git";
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

  @Test
  void aRecordNamesItsRepositoryAndEndsThoseOfAnEarlierOne() {
    var earlier =
        "{pull-request.mandala.network/3: branch r t, mandala.network/pull-requests-of: %s}";
    var opened = PULL.formatted("open", "{id: 1}");

    assertThat(patch("All", opened, earlier.formatted("old")))
        .contains("/7=branch", "/3=null", "pull-requests-of=" + URL);
    assertThat(patch("All", opened, earlier.formatted("'" + URL + "'")))
        .contains("/7=branch")
        .doesNotContain("/3=");
  }

  @Test
  void aPullRequestOfAnotherRepositoryIsRefused() {
    var github = PULL.formatted("open", "{id: 1}").replace("{default", "{full_name: %s, default");
    var gitlab = MERGE.formatted("main").replace("{default", "{path_with_namespace: %s, default");

    for (var event : List.of(github, gitlab)) {
      assertThat(patch("All", event.formatted("Ada/Shop"))).contains("/7=branch");
      for (var other : List.of("ada/old", "da/shop")) {
        assertThatThrownBy(() -> patch("All", event.formatted(other)))
            .hasMessageContainingAll(other, "another repository");
      }
    }
  }

  private static String patch(String previews, String event) {
    return patch(previews, event, "{}");
  }

  private static String patch(String previews, String event, String annotations) {
    var agent =
        Serialization.unmarshal(
            "metadata: {name: a, annotations: %s}\nspec: {source: {git: {url: '%s', previews: %s}}}"
                .formatted(annotations, URL, previews),
            Agent.class);
    return GitWebhooks.patch(
            agent,
            Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + event, Map.class)),
            Instant.EPOCH)
        .map(Object::toString)
        .orElse("");
  }
}
