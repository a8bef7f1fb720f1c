package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.folder;
import static network.mandala.source.detect.node.Plans.outcome;
import static network.mandala.source.detect.node.Plans.plan;
import static network.mandala.source.detect.node.Plans.steps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkspaceTest {
  private static final String SHOP =
      "{\"name\":\"@our/shop\",\"scripts\":{\"start\":\"node index.js\",\"build\":\"tsc\"},\"dependencies\":{\"money\":\"*\"}}";
  private static final String MONEY =
      "{\"name\":\"money\",\"exports\":\"./index.js\",\"scripts\":{\"build\":\"tsc\"}}";

  @Test
  void theOnlyProgramIsInstalledWithAllAndStartedInItsFolder() {
    var plan =
        plan(
            "{'workspaces':['apps/*','packages/*'],'devDependencies':{'typescript':'5'}}",
            "apps/shop/package.json",
            SHOP,
            "apps/shop/index.js",
            "",
            "packages/money/package.json",
            MONEY);
    assertThat(outcome(plan)).isEqualTo("cd apps/shop && node index.js");
    assertThat(steps(plan))
        .containsExactly(
            "npm install --include=dev",
            "cd packages/money && npm run build",
            "cd apps/shop && npm run build");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'{apps,packages}/*'",
        "'apps/**/shop'",
        "'apps/*','packages/[a'",
        "'apps/*','{packages'",
        "'apps/*','[z-a]'"
      })
  void findsThePackagesThatItsPatternsName(String patterns) {
    var plan =
        plan(
            "{'workspaces':[" + patterns + "]}",
            "apps/shop/package.json",
            SHOP,
            "apps/shop/index.js",
            "");
    assertThat(outcome(plan)).isEqualTo("cd apps/shop && node index.js");
  }

  @Test
  void readsAPatternWithManyStars() {
    var plan =
        plan(
            "{'workspaces':['" + "*".repeat(200) + "x','apps/*']}",
            "apps/shop-of-our-company/package.json",
            SHOP,
            "apps/shop-of-our-company/index.js",
            "");
    assertThat(outcome(plan)).isEqualTo("cd apps/shop-of-our-company && node index.js");
  }

  @Test
  void refusesPatternsThatNeedTooMuchWork() {
    String json = "{'workspaces':['*[" + "a".repeat(100_000) + "]x']}";
    var files =
        IntStream.range(0, 20)
            .mapToObj(number -> "a".repeat(200 + number) + "/package.json")
            .flatMap(path -> Stream.of(path, "{}"))
            .toArray(String[]::new);

    assertThatThrownBy(() -> plan(json, files))
        .isInstanceOf(PlanRefused.class)
        .hasMessageStartingWith("The workspace has too many patterns");
  }

  @Test
  void countsTheWorkOfNestedWorkspacesTogether() {
    String costly = "{\"workspaces\":[\"*[" + "a".repeat(100_000) + "]x\"]}";
    var folders = IntStream.range(0, 20).mapToObj(number -> "part" + number).toList();
    var files =
        folders.stream()
            .flatMap(
                folder ->
                    Stream.of(
                        folder + "/package.json",
                        costly,
                        folder + "/" + "a".repeat(200) + "/package.json",
                        "{}"))
            .toArray(String[]::new);
    String start = "{'scripts':{'start':'cat %s/a.txt'}}";
    assertThat(outcome(plan(start.formatted("part0"), files))).contains("part0/a.txt");

    assertThatThrownBy(() -> plan(start.formatted(String.join("/a.txt ", folders)), files))
        .isInstanceOf(PlanRefused.class)
        .hasMessageStartingWith("The workspace has too many patterns");
  }

  @Test
  void countsTheWorkspaceOfAProgramsFolderWithTheOneAboveIt() {
    String costly = "{\"workspaces\":[\"*[" + "a".repeat(100_000) + "]x\"]}";
    var members =
        IntStream.range(0, 6)
            .mapToObj(number -> "a".repeat(200) + number + "/package.json")
            .flatMap(file -> Stream.of(file, "{}", "web/" + file, "{}"));
    var files =
        Stream.concat(members, Stream.of("web/package.json", costly, "web/index.js", ""))
            .toArray(String[]::new);
    var rules = new NodeRules();
    assertThat(outcome(rules.planFolder(folder("{}", files), "web", PlanRequest.NONE)))
        .contains("index.js");

    assertThatThrownBy(() -> rules.planFolder(folder(costly, files), "web", PlanRequest.NONE))
        .isInstanceOf(PlanRefused.class)
        .hasMessageStartingWith("The workspace has too many patterns");
  }

  @Test
  void programsThatItsOwnPackagesBringAreNotInstalledAgain() {
    var plan =
        plan(
            "{'scripts':{'build':'npm run build --workspaces'},'workspaces':['apps/*']}",
            "apps/shop/package.json",
            "{\"scripts\":{\"start\":\"node a.js\",\"build\":\"tsc\"},\"devDependencies\":{\"typescript\":\"5\"}}");
    assertThat(steps(plan)).containsExactly("npm install --include=dev", "npm run build");
  }

  @Test
  void theBuildOfAllIsUsed() {
    var plan =
        plan(
            "{'scripts':{'build':'turbo run build'},'packageManager':'pnpm@9.1.0','devDependencies':{'turbo':'2'}}",
            "pnpm-workspace.yaml",
            "packages:\n  - 'apps/**'\n",
            "apps/web/package.json",
            "{\"scripts\":{\"build\":\"next build\",\"start\":\"next start\"},\"dependencies\":{\"next\":\"16\"}}");
    assertThat(steps(plan)).endsWith("pnpm run build").hasSize(3);
    assertThat(outcome(plan))
        .isEqualTo("cd apps/web && export PATH=\"$PWD/node_modules/.bin:$PATH\" && next start");
    assertThat(plan.environment()).containsEntry("HOSTNAME", "0.0.0.0");
  }

  @Test
  void severalProgramsAreNamed() {
    String site =
        "{\"scripts\":{\"dev\":\"vite\",\"build\":\"vite build\"},\"devDependencies\":{\"vite\":\"7\"}}";
    var files =
        folder(
            "{'workspaces':{'packages':['apps/*']}}",
            "apps/shop/package.json",
            SHOP,
            "apps/shop/index.js",
            "",
            "apps/web/package.json",
            site);
    var rules = new NodeRules();
    assertThatThrownBy(() -> rules.plan(files, PlanRequest.NONE))
        .isInstanceOfSatisfying(
            PlanRefused.class,
            refused -> assertThat(refused.why()).isEqualTo(PlanRefused.Cause.SEVERAL_PROGRAMS))
        .hasMessageContainingAll("apps/shop", "apps/web", "{DIRECTORY}");
    assertThat(outcome(rules.planFolder(files, "apps/web", PlanRequest.NONE)))
        .isEqualTo("site apps/web/dist *");
  }

  @Test
  void aPersonsCommandRunsInTheChosenFolder() {
    var files =
        folder(
            "{'workspaces':['apps/*']}",
            "apps/shop/package.json",
            SHOP,
            "apps/shop/index.js",
            "app.listen(3000)");
    var request = PlanRequest.NONE.withCommand("node index.js --fast", "Procfile");
    var plan = new NodeRules().planFolder(files, "apps/shop", request);
    assertThat(plan.processes())
        .containsExactly(
            new Process("web", "cd apps/shop && node index.js --fast", true, "Procfile"));
    assertThat(plan.port()).contains(new Found<>(3000, "apps/shop/index.js"));
  }

  @Test
  void theStartScriptAtTheTopMayLeadToOne() {
    String json = "{'scripts':{'start':'%s'},'workspaces':['apps/*']}";
    for (String start :
        new String[] {
          "cd apps/shop && npm start",
          "npm start --workspace=apps/shop",
          "npm run start -w @our/shop",
          "yarn workspace @our/shop start",
          "pnpm --filter @our/shop start",
          "turbo run start --filter=@our/shop",
          "npm --prefix apps/shop start"
        }) {
      var plan =
          plan(
              json.formatted(start),
              "apps/shop/package.json",
              SHOP,
              "apps/shop/index.js",
              "",
              "apps/other/package.json",
              SHOP.replace("@our/shop", "other"));
      assertThat(outcome(plan)).as(start).isEqualTo("cd apps/shop && node index.js");
    }
  }

  @Test
  void aProgramAtTheTopUsesItsPackages() {
    var plan =
        plan(
            "{'workspaces':['packages/*'],'scripts':{'start':'node index.js'}}",
            "index.js",
            "",
            "packages/money/package.json",
            MONEY);
    assertThat(outcome(plan)).isEqualTo("node index.js");
    assertThat(steps(plan)).containsExactly("npm install --omit=dev");
  }

  @Test
  void aProgramOfNxIsBuiltByItsName() {
    String json = "{'scripts':{'start':'nx serve'},'devDependencies':{'nx':'22'}}";
    String api =
        "{\"name\":\"api\",\"projectType\":\"application\",\"targets\":{\"build\":{\"executor\":\"@nx/webpack:webpack\",\"options\":{\"outputPath\":\"dist/apps/api\"}}}}";
    var plan = plan(json, "apps/api/project.json", api);
    assertThat(outcome(plan)).isEqualTo("node dist/apps/api/main.js");
    assertThat(steps(plan)).contains("nx build api");
    assertThatThrownBy(() -> plan(json, "apps/api/project.json", api, "apps/web/project.json", api))
        .hasMessageContainingAll("nx build api", "{BUILD}", "{COMMAND}");
  }

  @Test
  void aFolderBesideHasItsOwnInstallation() {
    var plan =
        plan(
            "{'scripts':{'start':'cd server && npm start'}}",
            "server/package.json",
            "{\"scripts\":{\"start\":\"node a.js\"},\"dependencies\":{\"express\":\"5\"}}",
            "server/a.js",
            "");
    assertThat(outcome(plan)).isEqualTo("cd server && node a.js");
    assertThat(steps(plan)).containsExactly("cd server && npm install --omit=dev");
  }
}
