package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.agent.spec.SetFields;
import network.mandala.agent.spec.SpecPath;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.tenant.service.settings.SettingChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedFieldsTest {
  private static final PlannedFields FIELDS = PlannedFields.OF_REPOSITORY;

  @Test
  void aSettingThatEqualsThePlanIsThePersons() {
    var agent = FIELDS.apply(yaml("spec: {}"), yaml("resources: {memory: 1Gi}"));
    set(agent, "resources.memory: 1Gi");

    var next = FIELDS.apply(agent, yaml("resources: {memory: 2Gi}"));

    assertThat(Stream.of(agent, next))
        .map(FIELDS::rest)
        .containsOnly(yaml("resources: {memory: 1Gi}"));
  }

  @Test
  void aNewPlanReplacesOnlyWhatTheLastOneWrote() {
    var agent =
        FIELDS.apply(
            yaml("spec: {ports: [8080], env: {OWN: tenant}}"),
            yaml(
                "{ports: [80], runtime: node, env: {OWN: plan, EDITED: plan, OLD: plan}, build: {entry: a}}"));
    assertThat(agent.at("/spec/ports/0").asInt()).isEqualTo(80);
    agent.withObject("/spec/env").put("EDITED", "tenant");

    var next = FIELDS.apply(agent, yaml("{runtime: go, env: {OWN: new, EDITED: new}}"));

    assertThat(next.path("spec"))
        .isEqualTo(yaml("{ports: [8080], runtime: go, env: {OWN: tenant, EDITED: tenant}}"));
    assertThat(FIELDS.rest(next)).isEqualTo(yaml("env: {OWN: tenant, EDITED: tenant}"));
  }

  @Test
  void aCommitDropsNoData() {
    var agent =
        FIELDS.apply(
            yaml("spec: {}"), yaml("{databases: {postgres: {}}, storage: {folders: [/a]}}"));
    var next = FIELDS.apply(FIELDS.apply(agent, yaml("storage: {folders: [/b]}")), Json.object());
    assertThat(next.at("/spec/databases/postgres").isObject()).isTrue();
    assertThat(next.at("/spec/storage/folders")).map(JsonNode::asText).containsExactly("/a", "/b");
  }

  @Test
  void aCommitGrowsAVolumeAndNeverShrinksIt() {
    var agent = FIELDS.apply(yaml("spec: {}"), yaml("storage: {size: 2Gi}"));

    var grown = FIELDS.apply(agent, yaml("storage: {size: 20Gi}"));

    assertThat(grown.at("/spec/storage/size").asText()).isEqualTo("20Gi");
    assertThat(FIELDS.apply(grown, yaml("storage: {size: 3Gi}"))).isEqualTo(grown);
  }

  @Test
  void aCommitChangesTheRestOfASectionInWhichSomethingWasSet() {
    var plan = "{healthCheck: {path: /%s}, resources: {memory: 1Gi}, storage: {size: %s}}";
    var agent = FIELDS.apply(yaml("spec: {}"), yaml(plan.formatted("old", "2Gi")));
    set(agent, "{healthCheck.startupSeconds: 600, resources.memory: 128Mi, storage.retain: keep}");

    var next = FIELDS.apply(agent, yaml(plan.formatted("new", "3Gi")));

    assertThat(
            Stream.of(
                "healthCheck.path",
                "healthCheck.startupSeconds",
                "resources.memory",
                "storage.size",
                "storage.retain"))
        .map(path -> SpecPath.get(next.path("spec"), path).asText())
        .containsExactly("/new", "600", "128Mi", "3Gi", "keep");
    assertThat(FIELDS.apply(next, yaml(plan.formatted("new", "3Gi")))).isEqualTo(next);
  }

  @Test
  void aSectionIsPlannedAgainOnceItsSettingIsUnset() {
    var agent = FIELDS.apply(yaml("spec: {}"), yaml("healthCheck: {path: /a}"));
    set(agent, "healthCheck.startupSeconds: 600");
    var next = FIELDS.apply(agent, yaml("healthCheck: {path: /b}"));
    SpecPath.remove(next.withObjectProperty("spec"), "healthCheck.startupSeconds");

    var last = FIELDS.apply(next, yaml("healthCheck: {path: /c}"));

    assertThat(last.at("/spec/healthCheck/path").asText()).isEqualTo("/c");
  }

  @ParameterizedTest
  @CsvSource({
    "healthCheck, 'path: /up', healthCheck.startupSeconds: 600",
    "schedule, 'cron: 0 3 * * *', schedule.timeZone: Europe/Berlin"
  })
  void aSettingEndsWithTheSectionThatACommitDrops(String section, String fields, String setting) {
    var plan = yaml("%s: {%s}".formatted(section, fields));
    var agent = FIELDS.apply(yaml("spec: {}"), plan);
    set(agent, setting);

    for (var before : List.of(agent, FIELDS.apply(agent, plan))) {
      var next = FIELDS.apply(before, Json.object());

      assertThat(next.path("spec").has(section)).isFalse();
      assertThat(SetFields.of(next).paths()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void whatIsUnsetIsTheSourcesAgainAfterAnyNumberOfCommits(int commits) {
    var plan = yaml("{storage: {size: 20Gi}, healthCheck: {path: /up, startupSeconds: 30}}");
    var agent =
        FIELDS.apply(yaml("spec: {}"), plan.deepCopy().setAll(yaml("storage: {size: 2Gi}")));
    agent = change(agent, Map.of("storage.size", "5Gi", "healthCheck.startupSeconds", "600"));
    for (int i = 0; i < commits; i++) {
      agent = FIELDS.apply(agent, plan);
    }
    assertThat(agent.at("/spec/storage/size").asText()).isEqualTo("5Gi");
    assertThat(FIELDS.rest(agent).at("/storage/size").asText()).as("for previews").isEqualTo("5Gi");

    var next =
        FIELDS.apply(change(agent, Map.of(), "storage.size", "healthCheck.startupSeconds"), plan);

    assertThat(next.at("/spec/storage/size").asText()).isEqualTo("20Gi");
    assertThat(next.at("/spec/healthCheck/startupSeconds").asInt()).isEqualTo(30);
  }

  @Test
  void aPreviewInheritsSettingsButNeitherScalingNorBackups() {
    var parent =
        FIELDS.apply(
            yaml(
                """
                metadata: {name: shop, annotations: {pull-request.mandala.network/1: branch refs/pull/1/head now}}
                spec: {source: {git: {url: u, previews: All}}}
                """),
            yaml("{healthCheck: {path: /up}, databases: {redis: {backup: {}}}}"));
    set(parent, "{healthCheck.startupSeconds: 600, databases.redis.memory: 1Gi, scaling.max: 9}");

    var spec = Preview.of(Json.PLAIN.convertValue(parent, Agent.class)).getFirst().spec();

    assertThat(spec.at("/healthCheck/startupSeconds").asInt()).isEqualTo(600);
    assertThat(spec.at("/databases/redis/memory").asText()).isEqualTo("1Gi");
    assertThat(spec.toString()).doesNotContain("scaling", "backup");
  }

  @Test
  void aSizeThatAPersonChoseStaysAndThePlanIsToldSo() {
    var plan = yaml("storage: {size: 20Gi}");
    var byKubectl = yaml("{metadata: {name: shop}, spec: {storage: {size: 5Gi}}}");
    var bySet = byKubectl.deepCopy();
    set(bySet, "storage.size: 5Gi");

    assertThat(PlannedFields.ignored(FIELDS.apply(byKubectl, plan), plan))
        .singleElement()
        .asString()
        .contains("stays 5Gi", "agent set shop storage.size=20Gi");
    assertThat(PlannedFields.ignored(FIELDS.apply(bySet, plan), plan))
        .singleElement()
        .asString()
        .contains("stays 5Gi", "agent set shop --unset storage.size");
  }

  @Test
  void aPreviewGetsNoAddressOfRealDataAndAForkNoVariables() {
    var previews =
        Preview.of(
            Json.PLAIN.convertValue(
                yaml(
                    """
    metadata:
      name: shop
      annotations: {pull-request.mandala.network/1: branch refs/pull/1/head now, pull-request.mandala.network/2: fork refs/pull/2/head now}
    spec:
      source: {git: {url: u, previews: All}}
      domains: [shop.example.org]
      sharedDomains: {shop.example.org: real}
      models: {dailyBudgetSatoshis: 5}
      env: {COLOR: red, DB_HOST: real, STORE: 'postgres://real/x'}
      secretEnv: {DATABASE_URL: {name: real, key: k}, API_KEY: {name: keys, key: k}}
      databases: {redis: {retain: keep, backup: {s3Secret: real}}}
    """),
                Agent.class));
    assertThat(previews.getFirst().spec().toString())
        .contains("COLOR", "API_KEY", "models", "redis")
        .doesNotContain("real", "keep", "domains", "previews");
    assertThat(previews.getLast().spec().toString())
        .contains("refs/pull/2/head")
        .doesNotContain("COLOR", "API_KEY", "models");
  }

  private static ObjectNode change(ObjectNode agent, Map<String, String> values, String... unset) {
    var before = Json.PLAIN.convertValue(agent, Agent.class);
    var change = SettingChange.of(before, values, Map.of(), Set.of(unset));
    var changed = agent.deepCopy();
    changed.set("spec", change.after().spec());
    change.annotations(before).forEach(changed.withObject("/metadata/annotations")::put);
    return changed;
  }

  private static void set(ObjectNode agent, String values) {
    var paths = yaml(values);
    paths.forEachEntry(
        (path, value) -> SpecPath.put(agent.withObjectProperty("spec"), path, value));
    agent
        .withObject("/metadata/annotations")
        .put(
            ResourceAnnotations.SET_FIELDS,
            String.join(",", paths.propertyStream().map(Map.Entry::getKey).toList()));
  }

  private static ObjectNode yaml(String text) {
    return Json.PLAIN.valueToTree(Serialization.unmarshal("---\n" + text, Map.class));
  }
}
