package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.GitStatus;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitFetchTest {
  @Test
  void thePlannerLearnsWhichFileWasChosen() {
    var observed =
        AnAgent.asking("{source: {git: {url: u}}, env: {PLANNED_FROM: a.yml}}").observed();

    assertThat(GitFetch.of(observed.git()).input(List.of()).request())
        .contains("\"%s\":{\"PLANNED_FROM\":\"a.yml\"}".formatted(observed.name()));
  }

  @Test
  void thePlannerLearnsWhichVariablesReferToGeneratedSecrets() {
    var observed =
        AnAgent.asking(
                "{source: {git: {url: 'https://git.example.com/a'}}, env: {A: '${{KEY}}', B: open}, generatedSecrets: [KEY]}")
            .observed();

    var job = GitFetch.due(observed.git(), AnAgent.NOW).orElseThrow().input(List.of());

    assertThat(job.toString())
        .contains(
            "\"deployed\":{\"%s\":{\"A\":\"${{KEY}}\",\"B\":\"\"}}".formatted(observed.name()),
            "\"generated\":[\"KEY\"]");
  }

  @Test
  void thePlannerLearnsWhichVariablesWereUnsetSinceTheLastPlan() {
    var last =
        new GitStatus(
            "",
            AnAgent.NOW.toString(),
            null,
            null,
            null,
            null,
            null,
            null,
            List.of("DB_HOST", "MODE"));
    var status = Json.PLAIN.convertValue(Map.of("git", last), AgentStatus.class);
    var observed =
        AnAgent.asking("{source: {git: {url: u}, artifact: a}, env: {MODE: a}}")
            .with(status)
            .observed();

    var job = GitFetch.due(observed.git(), AnAgent.NOW).orElseThrow().input(List.of());

    assertThat(job.request()).contains("\"unset\":[\"DB_HOST\"]");
  }

  @ParameterizedTest
  @CsvSource({"Active, 2, 2", "Active, null, 1", "Failed, 2, ''"})
  void thePlannerOfAPreviewLearnsTheRulesThatItsParentHasServedBy(
      String state, String rules, String told) throws IOException {
    var status =
        "{\"git\": {\"rules\": %s}, \"releases\": [{\"state\": \"%s\"}]}".formatted(rules, state);
    var parent =
        AnAgent.asking("{source: {git: {url: u}}}")
            .with(Json.PLAIN.readValue(status, AgentStatus.class))
            .observed()
            .agent();
    var preview = AnAgent.asking("{source: {git: {url: u}}}").observed();
    preview
        .agent()
        .getMetadata()
        .setAnnotations(Map.of(ResourceAnnotations.PARENT_RULES, Preview.rulesOf(parent)));

    var request = Json.PLAIN.readTree(GitFetch.of(preview.git()).input(List.of()).request());

    assertThat(request.path("parentRules").asText()).isEqualTo(told);
  }
}
