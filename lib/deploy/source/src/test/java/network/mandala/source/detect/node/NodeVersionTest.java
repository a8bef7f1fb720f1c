package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.folder;
import static network.mandala.source.detect.node.Plans.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeVersionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "20; 20",
        "20.x; 20",
        "20.*; 20",
        "v20.11.0; 20",
        "20.11.1; 20",
        "~20.9; 20",
        "^20.19.0 || >=22.12.0; 22",
        "^18 || ^20; 20",
        ">=18; 22",
        ">=18 <21; 20",
        ">= 18.0.0; 22",
        ">=18.0.0 <=20.x.x; 20",
        ">=24; 26",
        "18 - 20; 20",
        "<=20.5; 20",
        "*; 22",
        "lts/iron; 20",
        "lts/jod; 22",
        "lts/*; 26",
        "node; 26",
        "25; 25",
        "v18; 18",
      })
  void aRangeGivesTheBestMajorOfIt(String range, String major) {
    var plan = plan("{'engines':{'node':'" + range + "'}}", "index.js");
    assertThat(plan.version().map(Found::value)).contains(major);
    assertThat(plan.notes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"16.x", "lts/gallium", "^14 || ^16", "17.9.1"})
  void anOldOneGivesTheNextNewerAndSaysSo(String range) {
    var plan = plan("", "index.js", "", ".nvmrc", range + "\n");
    assertThat(plan.version()).contains(new Found<>("18", ".nvmrc"));
    assertThat(plan.notes()).singleElement().asString().contains(range, ".nvmrc", "18");
  }

  @Test
  void theFilesAreReadInOrder() {
    String engines = "{'engines':{'node':'18'}}";
    assertThat(plan(engines, "index.js").version()).contains(new Found<>("18", "package.json"));
    String mise = "[tools]\nnode = \"20\"\n";
    assertThat(plan(engines, "index.js", "", "mise.toml", mise).version())
        .contains(new Found<>("20", "mise.toml"));
    String asdf = "python 3.12\nnodejs 24.1.0\n";
    assertThat(plan(engines, "index.js", "", "mise.toml", mise, ".tool-versions", asdf).version())
        .contains(new Found<>("24", ".tool-versions"));
    assertThat(
            plan(engines, "index.js", "", ".tool-versions", asdf, ".nvmrc", "# ours\n25").version())
        .contains(new Found<>("25", ".nvmrc"));
  }

  @ParameterizedTest(name = "{0} in a folder for {1}")
  @CsvSource(
      delimiter = ';',
      value = {
        "^24;                   '';    24; package-lock.json",
        ">=24.16.0;             >=18;  24; package-lock.json",
        "^20.19.0 || >=22.12.0; '';    22; the default",
        ">=0.10 <=12;           '';    22; the default",
        "^20;                   '';    22; the default",
        "nonsense;              '';    22; the default",
        ">=24;                  >=24;  26; package.json",
      })
  void aDependencyRaisesTheVersionAsFarAsItNeeds(
      String needed, String wish, String major, String from) {
    var plan = planWithDependency(needed, wish);
    assertThat(plan.version()).contains(new Found<>(major, from));
    assertThat(plan.notes()).isEmpty();
  }

  @Test
  void aVersionThatIsTooOldForADependencyIsKeptAndTold() {
    var plan = planWithDependency("^24", "20.x");
    assertThat(plan.version()).contains(new Found<>("20", "package.json"));
    assertThat(plan.notes())
        .containsExactly(
            "flows needs Node.js ^24, but runs with 20 (package.json): change the version if it"
                + " fails.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<<<<<<< HEAD", "[]", "{\"lockfileVersion\": 1}"})
  void aLockFileThatSaysNothingLeavesTheDefault(String lock) {
    var plan = plan("{'dependencies':{'flows':'3'}}", "index.js", "", "package-lock.json", lock);
    assertThat(plan.version()).contains(new Found<>("22", Found.DEFAULT));
  }

  private static BuildPlan planWithDependency(String needed, String wish) {
    var lock =
        """
        {"lockfileVersion": 3, "packages": {
          "node_modules/flows": {"version": "3.1.4", "engines": {"node": "%s"}},
          "node_modules/indirect": {"version": "1.0.0", "engines": {"node": ">=26"}}}}
        """;
    return plan(
        "{'dependencies':{'flows':'3'},'engines':{'node':'" + wish + "'}}",
        "index.js",
        "",
        "package-lock.json",
        lock.formatted(needed));
  }

  @Test
  void aPersonsWishWinsAndHasToBeServed() {
    var rules = new NodeRules();
    var files = folder("{'engines':{'node':'18'}}", "index.js");
    assertThat(rules.plan(files, PlanRequest.NONE.withVersion("24", "--runtime-version")).version())
        .contains(new Found<>("24", "--runtime-version"));
    for (String wish : new String[] {"99", "newest"}) {
      assertThatThrownBy(
              () -> rules.plan(files, PlanRequest.NONE.withVersion(wish, "--runtime-version")))
          .isInstanceOf(PlanRefused.class)
          .hasMessageContainingAll(wish, "18, 20, 22", "{VERSION}");
    }
  }
}
