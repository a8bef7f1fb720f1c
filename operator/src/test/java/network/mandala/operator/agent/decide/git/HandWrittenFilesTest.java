package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.api.Test;

/** Where the files that a person wrote into a repository's Agent go. */
class HandWrittenFilesTest {
  private static final String SPEC =
      """
      source: {git: {url: 'https://a.test/b', previews: All}}
      env: {DB_HOST: real, MOTTO: hello}
      files:
        - {path: /plain, content: 'signup: closed'}
        - {path: /motto, variable: MOTTO}
        - {path: /url, content: "a: 1\\nstore: postgres://real/shop\\n"}
        - {path: /name, content: '{"db_host": "real"}'}
        - {path: /host, variable: DB_HOST}
      """;

  @Test
  void aForkGetsNone() {
    assertThat(preview("fork").spec().has("files")).isFalse();
  }

  @Test
  void aBranchGetsThoseThatNameNoDatabase() {
    assertThat(preview("branch").spec().path("files").findValuesAsText("path"))
        .containsExactly("/plain", "/motto");
  }

  @Test
  void aFetchGetsNoneOfTheirTexts() {
    var fetch = GitFetch.due(AnAgent.asking(SPEC).observed().git(), AnAgent.NOW).orElseThrow();

    assertThat(fetch.input(List.of()).toString()).contains("MOTTO").doesNotContain("signup");
  }

  private static Preview preview(String kind) {
    var parent = AnAgent.asking(SPEC).observed().agent();
    parent
        .getMetadata()
        .setAnnotations(
            Map.of(
                ResourceAnnotations.PULL_REQUEST_PREFIX + "1", kind + " abc 2026-03-01T12:00:00Z"));
    return Preview.of(parent).getFirst();
  }
}
