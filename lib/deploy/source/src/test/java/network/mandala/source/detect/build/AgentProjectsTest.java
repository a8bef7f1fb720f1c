package network.mandala.source.detect.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shapes that published bots and agents have. */
class AgentProjectsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      CMD ["python", "bot/main.py"]              | true
      CMD ["uv", "run", "bot/main.py", "start"]  | true
      CMD npm start                              | true
      EXPOSE 80;CMD python bot/main.py           | false
      CMD python bot/main.py & nginx             | false
      CMD python web.py                          | false
      CMD python made-by-the-build.py            | false
      CMD ./start.sh                             | false
      """)
  void aBotInADockerfileNeedsNoPort(String lines, boolean worker) {
    var plan =
        plan(
            "{'dependencies': {'discord.js': '14'}}",
            "Dockerfile",
            lines.replace(';', '\n'),
            "index.js",
            "client.login()",
            "bot/main.py",
            "import telegram\napp.run_polling()\n",
            "web.py",
            "import http.server\n");

    assertThat(plan.language()).isEqualTo(Language.DOCKER);
    assertThat(plan.processes()).hasSize(worker ? 1 : 0).noneMatch(Process::listens);
  }

  @Test
  void aServerOverStandardInputIsNotedInADockerfileToo() {
    var plan =
        plan(
            "{'dependencies': {'@modelcontextprotocol/sdk': '1'}}",
            "Dockerfile",
            "CMD node index.js",
            "index.js",
            "new StdioServerTransport()");

    assertThat(plan.notes()).singleElement().asString().contains("standard input");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'dependencies': {'tools': 'file:../tools'}} | index.js       | run()           | takes tools from file:../tools
      {'devDependencies': {'vite': '7'}}           | wrangler.toml  | main = "api.ts" | Cloudflare Worker
      {'main': 'graph.ts'}                         | langgraph.json | {}              | @langchain/langgraph-cli
      """)
  void saysWhatOnlyItsOwnerCanChange(String json, String file, String text, String words) {
    assertThatThrownBy(() -> plan(json, file, text, "graph.ts", ""))
        .isInstanceOf(PlanRefused.class)
        .hasMessageContaining(words);
  }

  @Test
  void aWorkersPageIsNoSiteByItself() {
    assertThatThrownBy(
            () ->
                plan(
                    "{'devDependencies': {'vite': '7'}}",
                    "wrangler.json",
                    "{\"main\": \"api.ts\"}",
                    "index.html",
                    "<script src='/main.tsx'></script>"))
        .hasMessageContaining("Cloudflare Worker");
  }

  @Test
  void graphsAreStartedByTheirServer() {
    assertThat(
            command(
                plan(
                    "{'dependencies': {'@langchain/langgraph-cli': '1'}}", "langgraph.json", "{}")))
        .contains("langgraphjs dev --host 0.0.0.0 --port $PORT");
  }

  @Test
  void flaskGetsThreadsForItsWebSockets() {
    var files =
        FilesOf.of(
            "app.py", "import flask_socketio\nfrom flask import Flask\napp = Flask(__name__)\n");

    assertThat(command(BuildPlanner.plan(files, "", PlanRequest.NONE))).contains("--threads 100");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "openclaw gateway", "npx openclaw gateway --bind lan"})
  void openClawIsSetUpBeforeItStarts(String start) {
    var plan = plan("{'dependencies': {'openclaw': '1'}, 'scripts': {'start': '" + start + "'}}");

    assertThat(command(plan)).startsWith("node mandala-setup.mjs && exec openclaw gateway");
    assertThat(plan.version().map(Found::value)).hasValue("24");
    assertThat(plan.healthCheck().map(Found::value)).hasValue("/startupz");
  }

  @Test
  void openClawIsReachedAtThePortOfItsCommand() {
    var plan =
        plan(
            "{'dependencies': {'openclaw': '1'}, 'scripts': {'start': 'openclaw gateway --port 18789'}}");

    assertThat(plan.port().map(Found::value)).hasValue(18789);
  }

  @Test
  void aProgramThatStartsOpenClawItselfIsLeftAlone() {
    assertThat(command(plan("{'dependencies': {'openclaw': '1'}}", "index.js", "")))
        .isEqualTo("node index.js");
  }

  private static String command(BuildPlan plan) {
    return plan.processes().getFirst().command();
  }

  private static BuildPlan plan(String json, String... others) {
    var files =
        Stream.concat(Stream.of("package.json", json.replace('\'', '"')), Stream.of(others));
    return BuildPlanner.plan(FilesOf.of(files.toArray(String[]::new)), "", PlanRequest.NONE);
  }
}
