package network.mandala.tenant.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.http.Json;
import network.mandala.tenant.api.Schemas;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The core's tools and their short answers. */
class ToolsetTest {
  private static final List<Tool> CORE = Toolset.CORE.select(Tools.all());
  private static final List<String> NAMES = CORE.stream().map(Tool::name).toList();

  @Test
  void theCoreHasEveryToolThatARemedyNames() {
    var named =
        Stream.of(AgentReason.values())
            .map(reason -> shorten("agent_get", agent(1, "'False'", reason.word())))
            .flatMap(answer -> answer.findValuesAsText("tool").stream())
            .distinct();

    assertThat(named).contains("agent_set", "log_read").isSubsetOf(NAMES);
  }

  @Test
  void theCoreHasEveryToolThatItsInstructionsDescriptionsAndSchemasName() {
    var schemas = new Schemas();
    var texts =
        Toolset.CORE.instructions()
            + CORE.stream()
                .map(tool -> tool.describe(schemas))
                .map(tool -> tool.description() + tool.inputSchema())
                .toList();
    var all = Tools.all().stream().map(Tool::name).toList();

    assertThat(Pattern.compile("[a-z]+[._][a-z_-]+").matcher(texts).results())
        .map(MatchResult::group)
        .map(Tool::nameOf)
        .filteredOn(all::contains)
        .isNotEmpty()
        .isSubsetOf(NAMES);
  }

  @ParameterizedTest
  @CsvSource({
    "1, True, Running, true, Running, ''",
    "1, False, OutOfMemory, false, OutOfMemory, agent_set",
    "2, True, Running, false, , ''",
    "2, False, OutOfMemory, false, , ''"
  })
  void anAgentIsJudgedOnlyByTheStatusOfItsLastChange(
      int generation, String status, String reason, boolean ready, String shown, String tool) {
    var summary = shorten("agent_get", agent(generation, "'" + status + "'", reason));

    assertThat(summary.get("ready").booleanValue()).isEqualTo(ready);
    assertThat(summary.path("reason").asText()).isEqualTo(Objects.toString(shown, ""));
    assertThat(summary.at("/problems/0/remedy/tool").asText()).isEqualTo(tool);
  }

  @Test
  void aListOfAgentsHasNoResourceAndNoValueOfAVariable() {
    var answer = shorten("agent_list", "[" + agent(1, "'True'", "Running") + "]");

    assertThat(answer)
        .containsExactly(
            yaml(
                """
                {name: a, ready: true, reason: Running, message: so, url: 'https://a.test/', access: public,
                 source: {image: i}, memoryLimit: 512Mi, release: 7, databases: [postgres], satoshisPerMonthTypical: 5000000000}
                """));
  }

  @Test
  void anAgentWithoutAStatusIsNotReady() {
    var summary = shorten("deploy_apply", "{metadata: {name: a}, spec: {source: {image: i}}}");

    assertThat(summary.toString()).contains("\"ready\":false", "agent_wait");
  }

  @Test
  void aLineOfALogNamesItsPodWhenThatChanges() {
    var page =
        shorten(
            "log_read",
            "{lines: [{at: t1, pod: p, line: a}, {at: t2, pod: p, line: b}, {at: t3, pod: q, line: c}], notes: [gone]}");

    assertThat(page).isEqualTo(yaml("{lines: ['t1 [p] a', 't2 b', 't3 [q] c'], notes: [gone]}"));
  }

  @Test
  void aLongBuildLogIsWhole() {
    var log =
        IntStream.rangeClosed(1, 500)
            .mapToObj("line %d"::formatted)
            .collect(Collectors.joining("\n"));

    assertThat(shorten("log_build", Json.text(log)).asText()).isEqualTo(log);
  }

  @Test
  void theCoreStopsAndStartsAnAgent() {
    assertThat(NAMES).contains("agent_suspend", "agent_resume");
  }

  @Test
  void anAgentShowsItsRepositoryAndOnlyAgentGetListsItsReleases() {
    var agent =
        """
        {metadata: {name: a}, spec: {release: r, source: {artifact: x, commit: abc,
           git: {url: 'https://git.test/a', revision: main, directory: web, secret: {name: s, key: k}}}},
         status: {release: r, releases: [{id: s, number: 8, createdAt: t8, state: Failed}, {id: r, number: 7, createdAt: t7}]}}
        """;

    var summary = shorten("agent_get", agent);

    assertThat(summary.get("source"))
        .isEqualTo(
            yaml("{git: 'https://git.test/a', revision: main, directory: web, commit: abc}"));
    assertThat(summary.path("rolledBack").asBoolean()).isTrue();
    assertThat(summary.get("releases"))
        .isEqualTo(yaml("[{number: 8, createdAt: t8, state: Failed}, {number: 7, createdAt: t7}]"));
    assertThat(shorten("agent_list", "[" + agent + "]").findValue("releases")).isNull();
  }

  @Test
  void theCostsKeepEachDaysTotal() {
    var costs =
        shorten(
            "billing_costs",
            "{totalSatoshis: 3, days: [{day: d, totalSatoshis: 3, satoshisByPart: {disks: 3}}], balance: {}}");

    assertThat(costs).isEqualTo(yaml("{totalSatoshis: 3, satoshisByDay: {d: 3}}"));
  }

  private static String agent(int generation, String status, String reason) {
    return """
        {metadata: {name: a, generation: %d}, spec: {source: {image: i}, env: {A: hunter2}},
         status: {observedGeneration: 1, url: 'https://a.test/', release: r, releases: [{id: r, number: 7}],
           estimate: {satoshisPerMonthTypical: 5000000000, range: 1-9},
           databases: [{name: postgres}], conditions: [{type: Ready, status: %s, reason: %s, message: so}]}}
        """
        .formatted(generation, status, reason);
  }

  private static JsonNode shorten(String tool, String result) {
    return CORE.get(NAMES.indexOf(tool))
        .form()
        .apply(yaml("{result: " + result + "}"))
        .get("result");
  }

  private static JsonNode yaml(String text) {
    return Serialization.unmarshal("---\n" + text, JsonNode.class);
  }
}
