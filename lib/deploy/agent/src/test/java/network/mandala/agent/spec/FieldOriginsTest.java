package network.mandala.agent.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldOriginsTest {
  private static final String PUSHED = "{ports: [80], env: {A: a, B: b}}";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          45642b3 marks only variables | manifest-variables: A | {ports: [80], env: {A: a, B: b}} | [env.A, env.B, ports] | []
          4ab611b0 marks planned fields | planned: 'ports,runtimeVersion' | {ports: [80], command: [a], build: {runtimeVersion: '22'}} | [command] | []
          aafff766 marks detection | planned: 'application,buildCommand' | {build: {command: a, entry: b}} | [build.entry] | [DETECTED]
          d252304c marks the ports of an image | given-ports: 'true' | {ports: [80]} | [ports] | [IMAGE_PORTS_GIVEN]
          a manifest may give a secret | manifest-variables: 'A,GONE' | {secretEnv: {A: {key: k}}} | [secretEnv.A] | []
          kubectl took fields over | planned: ports | {env: {A: a}} | [env.A] | []
          """)
  void isDerivedFromThePushOfEachReleaseAndWritesTheSameMarks(
      String rule, String marks, String pushed, String repeatable, String facts) {
    var agent = agent(marks, pushed);

    var origins = MarkReader.read(agent);

    assertThat(origins.repeatable()).as(rule).hasToString(repeatable);
    assertThat(origins.lastPush()).hasToString(facts);
    JsonNode written =
        Json.PLAIN.valueToTree(
            MarkWriter.ofPush(
                origins.plannedPaths(), origins.plannedVariables(), origins.lastPush()));
    assertThat(written).isEqualTo(annotations(agent));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          aafff766 keeps hashes | git-fields: env/A=11 ports=22, parent-fields: '', set-fields: '' | {REPOSITORY: {env.A: '11', ports: '22'}, PARENT: {}}
          d252304c lists settings | set-fields: 'healthCheck.path,scaling.max', git-fields: healthCheck=* | {REPOSITORY: {healthCheck: '*'}}
          a host name has dots | git-fields: hostAliases/a.test=11, set-fields: '' | {REPOSITORY: {hostAliases.a.test: '11'}}
          """)
  void isDerivedFromTheHashesAndSettingsOfEachReleaseAndWritesTheSameMarks(
      String rule, String marks, String hashes) {
    var agent =
        agent(marks, "{}")
            .<ObjectNode>set("spec", yaml("{healthCheck: {path: /}, scaling: {max: 2}}"));

    var origins = MarkReader.read(agent);

    assertThat(Json.PLAIN.<JsonNode>valueToTree(origins.byOperator()))
        .as(rule)
        .isEqualTo(yaml(hashes));
    JsonNode written =
        Json.PLAIN.valueToTree(MarkWriter.ofEdits(origins, SetFields.of(agent), List.of()));
    assertThat(written).isEqualTo(annotations(agent));
  }

  @Test
  void aPushRepeatsNothingOfAnAgentWithoutManagedFields() {
    var agent = agent("planned: ports", PUSHED);
    agent.withObjectProperty("metadata").remove("managedFields");

    assertThat(MarkReader.read(agent).repeatable()).isEmpty();
  }

  @Test
  void aCommitMarksItsFieldsWithoutTheirValuesAndChangesNothingTheSecondTime() {
    var plan = yaml("env: {B: secret-value}");

    var committed = PlannedFields.OF_REPOSITORY.apply(yaml("spec: {env: {A: secret-value}}"), plan);

    assertThat(MarkReader.read(committed).hashes(FieldOrigins.Source.REPOSITORY))
        .containsOnlyKeys("env.B");
    assertThat(annotations(committed).toString()).doesNotContain("secret-value");
    assertThat(PlannedFields.OF_REPOSITORY.apply(committed, plan)).isEqualTo(committed);
  }

  @Test
  void aPlannedVariableWithADotReachesTheApiServerAsItIs() {
    var committed = PlannedFields.OF_REPOSITORY.apply(yaml("spec: {}"), yaml("env: {a.b: c}"));

    assertThat(committed.at("/spec/env")).isEqualTo(yaml("a.b: c"));
  }

  @Test
  void aVariableThatAPersonGivesIsNoLongerThePlans() {
    var agent = agent("manifest-variables: 'A,B'", PUSHED);

    MarkWriter.giveVariables(annotations(agent), MarkReader.read(agent), Set.of("A"));

    assertThat(MarkReader.read(agent).plannedVariables()).containsExactly("B");
  }

  @Test
  void givingAVariableLeavesAMarkThatNoPushOwns() {
    var ownedByPushes = Json.object();

    MarkWriter.giveVariables(
        ownedByPushes, MarkReader.read(agent("manifest-variables: 'A,B'", PUSHED)), Set.of("A"));

    assertThat(ownedByPushes).isEmpty();
  }

  /** An Agent with these marks, of whose spec a push owns this part. */
  private static ObjectNode agent(String marks, String pushed) {
    var agent = Json.object();
    yaml("{%s}".formatted(marks))
        .forEachEntry((name, text) -> annotations(agent).set("mandala.network/" + name, text));
    agent
        .withArray("/metadata/managedFields")
        .addObject()
        .put("manager", "mandala-cli")
        .put("operation", "Apply")
        .putObject("fieldsV1")
        .set("f:spec", FieldSet.of(yaml(pushed)).copy());
    return agent;
  }

  private static ObjectNode annotations(ObjectNode agent) {
    return agent.withObject("/metadata/annotations");
  }

  private static ObjectNode yaml(String text) {
    return Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + text, Map.class));
  }
}
