package network.mandala.cli.quote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.terminal.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentFileTest {

  @Test
  void takesEveryAgentAndLeavesOtherKindsAlone() {
    var agents =
        AgentFile.read(
            """
            apiVersion: v1
            kind: Secret
            metadata: {name: keys}
            ---
            apiVersion: mandala.network/v1alpha1
            kind: Agent
            metadata: {name: a, namespace: mandala-project-demo}
            spec: {source: {image: web}, resources: {cpu: 2}}
            ---
            ---
            apiVersion: v1
            kind: List
            items:
            - apiVersion: mandala.network/v1alpha1
              kind: Agent
              metadata: {name: b}
              spec: {source: {image: web}, scaling: {max: 3, sleep: {}}, env: {}}
            """,
            "agents.yaml");

    assertThat(agents).extracting(QuotedAgent::name).containsExactly("a", "b");
    assertThat(agents).extracting(QuotedAgent::project).containsExactly("demo", "");
    assertThat(agents.getFirst().spec().resources().cpu()).isEqualTo("2");
    assertThat(agents.getLast().spec().scaling().max()).isEqualTo(3);
  }

  @Test
  void takesJson() {
    var agents =
        AgentFile.read(
            "{\"apiVersion\":\"mandala.network/v1alpha1\",\"kind\":\"Agent\",\"metadata\":{\"name\":\"a\"},\"spec\":{}}",
            "agent.json");

    assertThat(agents).extracting(QuotedAgent::name).containsExactly("a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``                                                                         | has no Agent
          just text                                                                  | has no Agent
          kind: Pod                                                                  | has no Agent
          {apiVersion: other/v1, kind: Agent}                                        | has no Agent
          {apiVersion: mandala.network/v1alpha1, kind: Agent}                        | without metadata.name
          {apiVersion: mandala.network/v1alpha1, kind: Agent, metadata: {name: a}}   | agent a has no spec
          a: [                                                                       | is not YAML in line 1
          a: 1, a: 2                                                                 | is not YAML
          """)
  void saysWhatIsWrongWithTheFile(String text, String words) {
    assertThatThrownBy(() -> AgentFile.read(text == null ? "" : text, "agent.yaml"))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("agent")
        .hasMessageContaining(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a:\\n\\tb: 1 | line 2, column 1: a tab cannot indent",
        "a: b: c | line 1, column 5: this colon",
        "a: \"b | a quote is never closed",
        "a:\\n  b: 1\\n c: 2 | line 3, column 2: this is not indented"
      })
  void wrongYamlIsExplainedWithItsPlace(String yaml, String message) {
    assertThatThrownBy(() -> AgentFile.read(yaml.translateEscapes(), "a.yaml"))
        .hasMessageContaining(message);
  }
}
