package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import network.mandala.http.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedAccessTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    {}                                          | private | private
    {"spec": {"domains": ["a.example"]}}        | private | members
    {"spec": {"access": "public"}}              | members | ''
    {"status": {"releases": [{"id": "r1"}]}}    | members | ''
    {"spec": {"visibility": "Private"}}         | members | private
    {}                                          | public  | ''
    """)
  void aRepositoryClosesOnlyAnAgentThatIsNew(String agent, String first, String access)
      throws JsonProcessingException {
    var plan = Json.object();

    PlannedAccess.closeNew(Json.PLAIN.readTree(agent), first, plan);

    assertThat(plan.path("access").asText()).isEqualTo(access);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # given           | preview | plan                              | of the main agent                 | of a service
          {}                | true    | {access: members, openPaths: [/]} | {access: members, openPaths: [/]} | {access: members, openPaths: [/]}
          {access: members} | true    | {access: public, openPaths: [/]}  | {}                                | {access: members}
          {access: members} | true    | {access: private}                 | {}                                | {access: private}
          {access: members} | false   | {}                                | {}                                | {access: members}
          {access: members} | false   | {visibility: Private}             | {}                                | {visibility: Private}
          {access: members} | false   | {ports: []}                       | {ports: []}                       | {ports: []}
          {visibility: Private} | false | {}                              | {}                                | {access: private}
          {visibility: Private} | false | {access: public}                | {}                                | {access: public}
          {visibility: Private} | true  | {access: public, openPaths: [/]} | {}                               | {access: private}
          {visibility: Public}  | false | {}                              | {}                                | {}
          {access: public}  | false   | {}                                | {}                                | {}
          """)
  void noServiceOrPullRequestIsMoreOpenThanItsAgentByOmission(
      String given, boolean preview, String plan, String ofMain, String ofService) {
    var access = new PlannedAccess(yaml(given), preview);
    var main = yaml(plan);
    var service = yaml(plan);

    access.restrictMain(main);
    access.restrictService(service);

    assertThat(main).isEqualTo(yaml(ofMain));
    assertThat(service).isEqualTo(yaml(ofService));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {access: public}  | {visibility: Private} | true
          {access: public}  | {}                    | false
          {access: private} | {visibility: Private} | false
          {}                | {visibility: Private} | false
          """)
  void anAgentThatStaysOpenAgainstItsPlanGetsANote(String given, String plan, boolean noted) {
    var note = new PlannedAccess(yaml(given), false).noteOnMain("shop", yaml(plan));

    assertThat(note.stream())
        .hasSize(noted ? 1 : 0)
        .allMatch(text -> text.contains("mandala agent access shop --access private"));
  }

  private static ObjectNode yaml(String text) {
    return Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + text, Map.class));
  }
}
