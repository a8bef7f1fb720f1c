package network.mandala.agent.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FieldOriginsTest {
  private static final String PUSHED = "{ports: [80], env: {A: a, B: b}}";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          45642b3 marks only variables | manifest-variables: A | {ports: [80], env: {A: a, B: b}} | options: [env.B, ports], plan: [env.A]
          4ab611b0 marks planned fields | planned: 'ports,runtimeVersion' | {ports: [80], command: [a], runtime: node} | options: [command], plan: [ports, runtime], leftToPlan: [build.runtimeVersion]
          aafff766 marks detection | planned: 'application,buildCommand' | {build: {command: a, entry: b}} | options: [build.entry], plan: [build.command], lastPush: [detected]
          aafff766 keeps hashes | git-fields: env/A=11 ports=22, parent-fields: '' | {} | byOperator: {repository: {env.A: '11', ports: '22'}, parent: {}}
          d252304c lists settings | set-fields: 'healthCheck.path,scaling.max', git-fields: healthCheck=* | {} | settings: [healthCheck.path, scaling.max], byOperator: {repository: {healthCheck: '*'}}
          d252304c marks the ports of an image | given-ports: 'true' | {ports: [80]} | options: [ports], lastPush: [imagePortsGiven]
          a manifest may give a secret | manifest-variables: 'A,GONE' | {secretEnv: {A: {key: k}}} | plan: [secretEnv.A], leftToPlan: [env.GONE]
          a host name has dots | git-fields: hostAliases/a.test=11 | {} | byOperator: {repository: {hostAliases.a.test: '11'}}
          """)
  void isDerivedFromTheMarksOfEachReleaseAndWritesTheSameMarks(
      String rule, String marks, String pushed, String expected) {
    var agent = agent(marks, pushed);
    var written = Json.object();

    var origins = StoredOrigins.read(agent);
    StoredOrigins.write(written, FieldOrigins.NONE, origins);

    assertThat(stored(written)).as(rule).isEqualTo(yaml("{version: 1, %s}".formatted(expected)));
    assertThat(StoredOrigins.read(written)).isEqualTo(origins);
    annotations(written).remove(ResourceAnnotations.FIELD_ORIGINS);
    assertThat(annotations(written)).isEqualTo(annotations(agent));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing happened | planned: ports | {ports: [80], env: {A: a, B: b}} | options: [env.A, env.B], plan: [ports]
          an older push gave the port | planned: '' | {ports: [80], env: {A: a, B: b}} | options: [env.A, env.B, ports]
          an older push gave a variable | planned: ports | {ports: [80], env: {A: a, B: b, C: c}} | options: [env.A, env.B, env.C], plan: [ports]
          an older command set a field | planned: ports, set-fields: ports | {ports: [80]} | settings: [ports], plan: [ports]
          an older operator wrote a commit | planned: ports, git-fields: runtime=11 | {ports: [80]} | plan: [ports], byOperator: {repository: {runtime: '11'}}
          kubectl took fields over | planned: ports | {env: {A: a}} | options: [env.A], leftToPlan: [ports]
          """)
  void aStoredRecordNeverWinsOverWhatHappenedSince(
      String event, String marks, String pushed, String expected) {
    var agent = agent(marks, pushed);
    var earlier = Json.text(StoredOrigins.read(agent("planned: ports", PUSHED)));
    annotations(agent).put(ResourceAnnotations.FIELD_ORIGINS, earlier);

    JsonNode origins = Json.PLAIN.valueToTree(StoredOrigins.read(agent));

    assertThat(origins).as(event).isEqualTo(yaml("{version: 1, %s}".formatted(expected)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "{",
        "{\"version\":2,\"options\":[\"ports\"]}",
        "{\"version\":1,\"options\":[null]}"
      })
  void aRecordThatCannotBeReadIsIgnored(String text) {
    var agent = Json.object();
    annotations(agent).put(ResourceAnnotations.FIELD_ORIGINS, text);

    assertThat(StoredOrigins.read(agent)).isEqualTo(FieldOrigins.NONE);
  }

  @Test
  void aCommitKeepsTheOptionsAlthoughTheOperatorReadsNoManagedFields() {
    var agent = yaml("spec: {env: {A: secret-value}}");
    StoredOrigins.write(agent, FieldOrigins.NONE, FieldOrigins.NONE.withPushed(Set.of("env.A")));

    var committed = PlannedFields.OF_REPOSITORY.apply(agent, yaml("env: {B: secret-value}"));

    assertThat(StoredOrigins.read(committed).options()).containsExactly("env.A");
    assertThat(stored(committed).at("/byOperator/repository").has("env.B")).isTrue();
    assertThat(annotations(committed).toString()).doesNotContain("secret-value");
  }

  @Test
  void anUnchangedCommitAddsNoRecordToAnAgentOfAnEarlierRelease() {
    var plan = yaml("{ports: [80], env: {A: a}}");
    var agent = PlannedFields.OF_REPOSITORY.apply(yaml("spec: {}"), plan);
    annotations(agent).remove(ResourceAnnotations.FIELD_ORIGINS);

    assertThat(PlannedFields.OF_REPOSITORY.apply(agent, plan)).isEqualTo(agent);
  }

  @Test
  void aVariableThatAPersonGivesIsNoLongerThePlans() {
    var before = StoredOrigins.read(agent("manifest-variables: 'A,B'", PUSHED));

    var after = before.withGivenVariables(List.of("A"));

    assertThat(after.options()).containsExactly("env.A", "ports");
    assertThat(StoredOrigins.changes(before, after))
        .containsEntry(ResourceAnnotations.MANIFEST_VARIABLES, "B");
  }

  @Test
  void aPushOwnsNoMarkOfTheOperatorAndEmptiesTheSettingsThatEnd() {
    var before = StoredOrigins.read(agent("set-fields: ports, git-fields: runtime=11", PUSHED));

    assertThat(StoredOrigins.ofPush(before, before.withSettings(Set.of())))
        .containsOnlyKeys(ResourceAnnotations.SET_FIELDS, ResourceAnnotations.FIELD_ORIGINS)
        .containsEntry(ResourceAnnotations.SET_FIELDS, "");
  }

  @ParameterizedTest
  @CsvSource({"100, true", "1000, false"})
  void theRecordOfTheMostVariablesIsStoredUnlessTheirNamesAreVeryLong(int length, boolean stored) {
    var paths =
        IntStream.range(0, 400)
            .mapToObj(i -> (i < 200 ? "env." : "secretEnv.") + "A".repeat(length) + i)
            .collect(Collectors.toSet());

    var annotations = StoredOrigins.ofPush(FieldOrigins.NONE, FieldOrigins.NONE.withPushed(paths));

    assertThat(annotations.containsKey(ResourceAnnotations.FIELD_ORIGINS)).isEqualTo(stored);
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

  private static ObjectNode stored(ObjectNode agent) {
    return yaml(annotations(agent).path(ResourceAnnotations.FIELD_ORIGINS).asText());
  }

  private static ObjectNode yaml(String text) {
    return Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + text, Map.class));
  }
}
