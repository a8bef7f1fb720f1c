package network.mandala.source.detect.python;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRequest;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class McpTest {
  private static final String SERVER =
      "from mcp.server.fastmcp import FastMCP\nmcp = FastMCP('a')\n";
  private static final String TOOLS =
      "from port.server import mcp\n@mcp.tool()\ndef tide(): pass\n";
  private static final String IMPORTS = "import port.tools\nfrom port.server import mcp as own\n";
  private static final String GUARD = "if __name__ == '__main__':\n    ";

  @Test
  void theFirstVersionIsKnownByItsShorterImportToo() {
    var plan = plan("main.py", "", SERVER.replace("mcp.server.fastmcp", "mcp.server"));

    assertThat(command(plan)).contains("vars(mcp.settings)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    run_server.py | import run_server;
    run-server.py | __import__("run-server");
    run.server.py | import port.tools;
    """)
  void aMainFileOfAnyNameGivesItsTools(String name, String statement) {
    assertThat(command(plan(name, IMPORTS + GUARD + "own.run()\n", SERVER))).contains(statement);
  }

  @Test
  void aScriptThatDoesNotRunTheServerIsNoMainFile() {
    var plan = plan("ask.py", IMPORTS + GUARD + "asyncio.run(ask(own))\n", SERVER);

    assertThat(command(plan)).doesNotContain("import ask");
  }

  @Test
  void aServersFileNeedsNoNameThatPythonAllows() {
    var plan = new PythonRules().plan(FilesOf.of("my-server.py", SERVER), PlanRequest.NONE);

    assertThat(command(plan)).contains("mcp = __import__(\"my-server\", fromlist=[\"mcp\"]).mcp;");
  }

  @Test
  void aMainFileThatServesOverHttpRunsAsItIs() {
    var plan =
        plan(
            "main.py",
            IMPORTS + GUARD + "own.run('streamable-http')\n",
            SERVER.replace("'a'", "'a', host='0.0.0.0', port=7100"));

    assertThat(command(plan)).isEqualTo("python main.py");
    assertThat(plan.port()).map(Found::value).contains(7100);
  }

  @Test
  void aMainFileOnStandardInputIsImportedForItsTools() {
    var plan = plan("main.py", IMPORTS + GUARD + "own.run()\n", SERVER);

    assertThat(command(plan)).contains("import main; from port.server import mcp;");
    assertThat(plan.notes()).isEmpty();
  }

  @Test
  void aMainFileThatWouldRunAtImportGivesOnlyItsImports() {
    var plan = plan("port/__main__.py", IMPORTS + "own.run()\n", SERVER);

    assertThat(command(plan)).contains("import port.tools;").doesNotContain("__main__");
  }

  @Test
  void whatTheMainBlockPreparesIsNamedAsSkipped() {
    var plan = plan("main.py", IMPORTS + GUARD + "register(own)\n    own.run()\n", SERVER);

    assertThat(plan.notes()).singleElement().asString().startsWith("Warning: ").contains("main.py");
  }

  @Test
  void noSettingIsAssignedThatOlderVersionsLack() {
    assertThat(command(plan("main.py", "", SERVER))).doesNotContain(".transport_security =");
  }

  @Test
  void aDollarInANameStaysText() {
    var plan = new PythonRules().plan(FilesOf.of("$HOME.py", "print(1)"), PlanRequest.NONE);

    assertThat(command(plan)).isEqualTo("python '$HOME.py'");
  }

  private static BuildPlan plan(String mainFile, String main, String server) {
    return new PythonRules()
        .plan(
            FilesOf.of(
                mainFile,
                main,
                "port/__init__.py",
                "",
                "port/server.py",
                server,
                "port/tools.py",
                TOOLS),
            PlanRequest.NONE);
  }

  private static String command(BuildPlan plan) {
    return plan.processes().getFirst().command();
  }

  @Test
  void aServerThatOnlyAnUncalledFunctionRunsIsImported() {
    var code = SERVER + "def serve():\n    mcp.run(transport='sse', host='0.0.0.0', port=8000)\n";

    assertThat(command(new PythonRules().plan(FilesOf.of("server.py", code), PlanRequest.NONE)))
        .contains("from server import mcp");
    assertThat(
            command(
                new PythonRules()
                    .plan(FilesOf.of("server.py", code + "serve()\n"), PlanRequest.NONE)))
        .doesNotContain("import");
  }
}
