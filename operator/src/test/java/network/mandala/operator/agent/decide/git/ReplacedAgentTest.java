package network.mandala.operator.agent.decide.git;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.GitStatus;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.Observed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedAgentTest {
  private static final String PLAN = "sha256:" + "a".repeat(64);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          access: members                   | ports: [80]     | access: members
          access: private                   | ports: [80]     | access: private
          access: members, openPaths: [/up] | ports: [80]     | access: members, openPaths: [/up]
          price: {satoshis: 5}              | ports: [80]     | price: {satoshis: 5}
          access: members, openPaths: [/up] | access: public  | access: public
          price: {satoshis: 5}              | access: members | access: members
          """)
  void aPersonsAccessReturnsAsTheirsUnlessTheNewFileNamesIt(
      String before, String file, String after) {
    var lasting = ReplacedAgent.status(planned(before, null)).lasting();

    var restored = ReplacedAgent.withLasting(tree(observed(file, null)), lasting);

    assertThat(givenAccess(restored)).isEqualTo(givenAccess(tree(observed(after, null))));
  }

  @Test
  void accessThatAPersonRemovesIsForgotten() {
    var closed = ReplacedAgent.status(planned("price: {satoshis: 5}", null)).lasting();

    var opened = planned("ports: [80]", closed);

    assertThat(ReplacedAgent.lacksLastingFields(opened)).isFalse();
    assertThat(ReplacedAgent.status(opened).lasting()).isNull();
  }

  @Test
  void theStoredPlanReturnsOnlyWithAllItsVariables() {
    var whole = observed("env: {PASSWORD: a}", null);
    var stripped = observed("env: {OTHER: a}", null);

    assertThat(GitFetch.awaitedPlan(whole.git(), NOW)).contains(PLAN);
    assertThat(GitFetch.due(whole.git(), NOW)).isEmpty();
    assertThat(GitFetch.awaitedPlan(stripped.git(), NOW)).isEmpty();
    assertThat(GitFetch.due(stripped.git(), NOW).orElseThrow().input(List.of()).request())
        .contains("\"unset\":[]");
  }

  private static ObjectNode givenAccess(ObjectNode agent) {
    return PlannedFields.OF_REPOSITORY.rest(agent).retain("access", "openPaths", "price");
  }

  private static ObjectNode tree(Observed observed) {
    return Json.PLAIN.valueToTree(observed.agent());
  }

  private static Agent planned(String fields, String lasting) {
    var agent = observed(fields, lasting).agent();
    agent.getMetadata().getAnnotations().put(ResourceAnnotations.GIT_FIELDS, "");
    return agent;
  }

  private static Observed observed(String fields, String lasting) {
    var git =
        new GitStatus(
            "", NOW.toString(), null, null, null, null, PLAN, lasting, List.of("PASSWORD"));
    return AnAgent.asking("{source: {git: {url: u}}, %s}".formatted(fields))
        .with(Json.PLAIN.convertValue(Map.of("git", git), AgentStatus.class))
        .observed();
  }
}
