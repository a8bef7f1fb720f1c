package network.mandala.source.detect.node;

import static network.mandala.source.detect.node.Plans.folder;
import static network.mandala.source.detect.node.Plans.outcome;
import static network.mandala.source.detect.node.Plans.plan;
import static network.mandala.source.detect.node.Plans.steps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartTest {
  private static final String[] FILES = {
    "index.js",
    "",
    "server.js",
    "",
    "api.js",
    "",
    "a.js",
    "",
    "m.js",
    "",
    "migrate.js",
    "",
    "app.js",
    "",
    "src/app.ts",
    "",
    "src/app.js",
    "",
    "src/server.js",
    "",
    "dist/app.js",
    "",
    "bin/www",
    ""
  };

  /** The scripts, and what starts the program. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'start':'node server.js' | node server.js",
        "'start':'MODE=live node --import ./boot.js src/server.js' | MODE=live node --import ./boot.js src/server.js",
        "'start':'npm run api','api':'node api.js' | node api.js",
        "'start':'yarn api','api':'node api.js' | node api.js",
        "'start':'npm run api -- --fast','api':'node api.js' | npm run api -- --fast",
        "'prestart':'node migrate.js','start':'node api.js' | node migrate.js && node api.js",
        "'prestart':'node a.js; node b.js','start':'node api.js' | (node a.js; node b.js) && node api.js",
        "'start':'npm run migrate && npm run api','migrate':'node m.js','api':'node api.js' | node m.js && node api.js",
        "'start':'nodemon index.js' | node index.js",
        "'start':'nodemon --watch src --exec ts-node src/app.ts' | ts-node src/app.ts",
        "'start':'node --watch src/app.js' | node src/app.js",
        "'start':'PORT=80 nodemon ./bin/www' | PORT=80 node ./bin/www",
        "'start':'nodemon' | node index.js",
        "'start':'nodemon app.js','start:prod':'node dist/app.js' | node dist/app.js",
        "'start':'pm2 start app.js' | node app.js",
        "'start':'npm install && node app.js' | node app.js",
        "'start':'tsc && node dist/app.js' | node dist/app.js",
        "'start':'node -e \"require(`./app`)\"' | node -e \"require(`./app`)\"",
        "'start':'echo $npm_package_version && node app.js' | npm run start",
      })
  void theStartScriptIsRunAsNpmDoes(String scripts, String command) {
    String json = "{'scripts':{" + scripts.replace("\"", "\\'") + "}}";
    assertThat(outcome(plan(json, FILES))).isEqualTo(command);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "index.js",
        "server.mjs",
        "app.cjs",
        "main.js",
        "src/index.js",
        "src/server.js",
        "dist/index.js"
      })
  void theUsualFilesStartWithoutAScript(String file) {
    assertThat(outcome(plan("{}", file))).isEqualTo("node " + file);
    assertThat(outcome(plan("", file))).isEqualTo("node " + file);
  }

  @Test
  void mainGoesBeforeTheUsualFiles() {
    assertThat(outcome(plan("{'main':'./lib/shop'}", "index.js", "", "lib/shop.js", "")))
        .isEqualTo("node lib/shop.js");
  }

  @Test
  void theBuildMayMakeMain() {
    var plan = plan("{'main':'dist/shop.js','scripts':{'build':'node make.js'}}", "make.js");
    assertThat(outcome(plan)).isEqualTo("node dist/shop.js");
    assertThat(steps(plan)).containsExactly("npm run build");
  }

  @Test
  void whatTheBuildMakesGoesBeforeItsSource() {
    String json = "{'main':'dist/index.js','scripts':{'build':'tsc'}}";
    assertThat(outcome(plan(json, "src/index.ts"))).isEqualTo("node dist/index.js");
    assertThat(outcome(plan("{'main':'index.js','scripts':{'build':'sass a b'}}", "server.js")))
        .isEqualTo("node server.js");
  }

  @Test
  void theServerBesideThePagesStarts() {
    String json = "{'scripts':{'build':'vite build'},'dependencies':{'express':'5','vite':'7'}}";
    String pages = "createRoot(document.body)";
    assertThat(outcome(plan(json, "src/index.js", pages, "server/index.js", "app.listen(1)")))
        .isEqualTo("node server/index.js");
    assertThat(outcome(plan(json, "src/index.js", pages))).isEqualTo("site dist *");
  }

  @Test
  void theOnlyProgramAtTheTopStarts() {
    String server = "require('http').createServer().listen(process.env.PORT)";
    assertThat(outcome(plan("", "shop.js", server, "eslint.config.js", server, "data.js", "x = 1")))
        .isEqualTo("node shop.js");
  }

  @Test
  void aPersonsCommandAndEntryWin() {
    var files =
        folder("{'scripts':{'start':'node a.js'}}", "a.js", "", ".output/server/index.mjs", "");
    var rules = new NodeRules();
    assertThat(outcome(rules.plan(files, PlanRequest.NONE.withCommand("./run", "--command"))))
        .isEqualTo("./run");
    assertThat(
            outcome(
                rules.plan(
                    files, PlanRequest.NONE.withEntry(".output/server/index.mjs", "--entry"))))
        .isEqualTo("node .output/server/index.mjs");
  }

  @Test
  void aFolderWithoutPackagesAndBuildHasNoSteps() {
    assertThat(plan("{'main':'index.js','devDependencies':{'eslint':'9'}}", "index.js").steps())
        .isEmpty();
    assertThat(plan("", "index.js").packageManager()).isEmpty();
  }

  @Test
  void itIsSaidWhatWasLookedAt() {
    assertThatThrownBy(() -> plan("{'name':'x'}", "readme.md"))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContainingAll("start script", "main", "{COMMAND}", "{ENTRY}");
  }
}
