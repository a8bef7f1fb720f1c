package network.mandala.agent.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesiredAgentTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"resources: {memory: 2Gi} | 1", "resources: {memory: 2Gi, cpu: 2} | 0", "{} | 0"})
  void plannedResourcesThatJoinAnOptionAreNamedOnce(String had, int notes) {
    var deployed =
        new DeployedAgent(
            SourcePlan.Kind.FOLDER,
            new SetFields("shop", Set.of(), yaml(had)),
            FieldSet.of(yaml(had)),
            FieldSet.NONE,
            FieldSet.NONE);
    var plan = new SourcePlan(SourcePlan.Kind.FOLDER, yaml("resources: {memory: 1Gi, cpu: 2}"));

    assertThat(DesiredAgent.of(plan, options("resources: {memory: 2Gi}"), deployed).notes())
        .hasSize(notes)
        .allMatch(note -> note.contains("resources.cpu=2") && note.contains("price"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an option wins entry by entry | env: {A: plan, B: plan} | env: {A: given} | {} | {} | env: {A: given, B: plan}
          a planned limit follows a given request | resources: {memoryLimit: 1Gi, cpu: 2} | resources: {memory: 2Gi} | {} | {} | resources: {memory: 2Gi, memoryLimit: 2Gi, cpu: 2}
          what the plan no longer says goes | ports: [80] | {} | {ports: [81], env: {A: a}} | {} | ports: [80]
          what others wrote stays | {} | {} | env: {A: a} | env: {B: b} | env: {B: b}
          a database stays | {} | {} | databases: {redis: {size: 1Gi}} | {} | databases: {redis: {size: 1Gi}}
          a backup stays | databases: {redis: {}} | {} | databases: {redis: {backup: {keep: 3}}} | {} | databases: {redis: {backup: {keep: 3}}}
          a volume gains folders and never shrinks | storage: {size: 1Gi, folders: [/b]} | {} | storage: {size: 2Gi, folders: [/a]} | {} | storage: {size: 2Gi, folders: [/a, /b]}
          a volume stays where it is mounted | storage: {mountPath: /b} | {} | storage: {mountPath: /a} | {} | storage: {mountPath: /a}
          files have owners one by one | files: [{path: /a}] | {} | files: [{path: /b}] | files: [{path: /c}] | files: [{path: /a}, {path: /c}]
          domains have owners one by one | {} | {} | domains: [a.test] | domains: [b.test] | domains: [b.test]
          """)
  void decidesTheSpec(
      String rule, String plan, String given, String ofSource, String ofOthers, String expected) {
    var spec = FieldSet.NONE.apply(yaml(ofSource), yaml(ofOthers), FieldSet.NONE);
    var deployed =
        new DeployedAgent(
            SourcePlan.Kind.FOLDER,
            new SetFields("shop", Set.of(), spec),
            FieldSet.of(yaml(ofSource)),
            FieldSet.NONE,
            FieldSet.of(yaml(ofOthers)));
    var source = new SourcePlan(SourcePlan.Kind.FOLDER, yaml(plan));
    var options = options(given);
    var arguments = List.of(source, options, deployed).toString();

    var desired = DesiredAgent.of(source, options, deployed);

    assertThat(desired.spec()).as(rule).isEqualTo(yaml(expected));
    assertThat(List.of(source, options, deployed)).hasToString(arguments);
  }

  @Test
  void aSettingWinsOverThePlanAndSaysSo() {
    var spec = yaml("scaling: {max: 5}");
    var deployed =
        new DeployedAgent(
            SourcePlan.Kind.FOLDER,
            new SetFields("shop", Set.of("scaling.max"), spec),
            FieldSet.of(spec),
            FieldSet.NONE,
            FieldSet.NONE);

    var desired =
        DesiredAgent.of(
            new SourcePlan(SourcePlan.Kind.FOLDER, yaml("scaling: {max: 2}")),
            options("{}"),
            deployed);

    assertThat(desired.spec()).isEqualTo(spec);
    assertThat(desired.notes()).singleElement().asString().startsWith("scaling.max stays 5");
  }

  @Test
  void aFileKeepsItsOwnerHoweverTheApiServerEscapesItsPath() {
    var written = Json.object();
    written.putObject("f:files").putObject("k:{\"path\":\"/a\\u0026b\"}").putObject("f:path");

    var next =
        FieldSet.parse(written)
            .apply(yaml("files: []"), yaml("files: [{path: /a&b}]"), FieldSet.NONE);

    assertThat(next).isEqualTo(yaml("files: []"));
  }

  private static AgentOptions options(String fields) {
    return new AgentOptions(yaml(fields), List.of(), List.of(), AgentOptions.OmittedData.STAYS);
  }

  private static ObjectNode yaml(String text) {
    return Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + text, Map.class));
  }
}
