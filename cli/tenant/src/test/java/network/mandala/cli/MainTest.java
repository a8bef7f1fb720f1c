package network.mandala.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MainTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void theHelpOpensWithATenantsCommandsWhichAllExist() {
    assertThat(run("--help")).isZero();

    var listed = out.toString().split("Start here:\n", -1)[1].split("\n\n", -1)[0].lines().toList();
    assertThat(out.toString())
        .containsSubsequence("login", "agent push", "agent logs", "agent status", "costs")
        .contains("mandala help --all")
        .doesNotContain("ledger");
    assertThat(listed)
        .allSatisfy(
            line ->
                assertThat(run(("help " + line.strip().split("  ", -1)[0]).split(" "))).isZero());
  }

  @ParameterizedTest
  @CsvSource({
    "--help, help --all, agent push, ledger",
    "help, help --all, agent push, Exit codes",
    "agent push --help, help --all agent push, --database=, --reveal-secret",
    "help agent push, help agent push --all, --memory=, --kubeconfig",
    "agent plan -h, help --all agent plan, --save, --builder"
  })
  void aLongHelpIsShortenedAndNamesTheWholeOne(
      String brief, String whole, String common, String rare) {
    assertThat(run(brief.split(" "))).isZero();
    assertThat(out.toString()).contains(common, "'mandala help --all").doesNotContain(rare);

    assertThat(run(whole.split(" "))).isZero();
    assertThat(out.toString()).contains(rare);
  }

  @Test
  void aCommandWithFewOptionsShowsThemAll() {
    assertThat(run("agent", "logs", "--help")).isZero();
    assertThat(out.toString()).contains("--kubeconfig").doesNotContain("help --all");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "agent push",
        "agent push . --project demo --name hello --runtime cobol",
        "agent push . --project demo --name hello --timeout soon",
        "agent list --output xml",
        "project create",
        "mcp --project demo --toolset few",
        "ledger entries demo --from yesterday",
        "ledger entries demo --kind gift",
        "ledger verify",
        "ledger verify demo --file receipts.json",
        "ledger verify --file receipts.json",
        "ledger prices future",
        "nonsense"
      })
  void wrongUsageIsExitCodeTwoAndSaysWhatIsWrong(String arguments) {
    assertThat(run(arguments.split(" "))).isEqualTo(2);
    assertThat(err.toString()).isNotBlank();
  }

  @Test
  void aFailureIsExitCodeOneAndOneSentence(@TempDir Path folder) {
    int exitCode = run("agent", "plan", folder.toString());

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString())
        .startsWith("mandala: Nothing in the folder tells what runs it")
        .contains("--runtime", "--command");
  }

  @Test
  void aCommandIsTheSameWithAndWithoutTheOthers() {
    var all = Main.commandLine();
    all.setOut(new PrintWriter(out, true));
    assertThat(all.execute("ledger", "entries", "--help")).isZero();
    var among = out.toString();
    out.getBuffer().setLength(0);

    var alone = Main.commandLine("ledger", "entries");
    alone.setOut(new PrintWriter(out, true));

    assertThat(alone.getSubcommands()).containsOnlyKeys("ledger", "help");
    assertThat(alone.execute("ledger", "entries", "--help")).isZero();
    assertThat(out).hasToString(among);
    assertThat(Main.commandLine("nonsense").getSubcommands()).hasSizeGreaterThan(1);
  }

  @Test
  void theHelpKnowsAllCommands() {
    assertThat(run("help", "agent")).isZero();
    assertThat(out.toString()).startsWith("Usage: mandala agent");
  }

  @ParameterizedTest
  @CsvSource({
    "agent ls, agent list",
    "project rm, project delete",
    "project admin rm, project admin remove",
    "keys gen, signing-key gen"
  })
  void anAliasIsTheSameCommand(String alias, String name) {
    assertThat(run((alias + " --help").split(" "))).isZero();
    assertThat(out.toString()).startsWith("Usage: mandala " + name);
  }

  @Test
  void onlyTheNamedSubcommandIsBuilt() {
    assertThat(Main.commandLine("agent", "logs").getSubcommands().get("agent").getSubcommands())
        .containsOnlyKeys("logs");
  }

  @Test
  void versionIsACommandAndAnOption() {
    assertThat(run("version")).isZero();
    assertThat(run("--version")).isZero();
    assertThat(out.toString().lines().distinct()).singleElement().asString().startsWith("mandala ");
  }

  @Test
  void completionKnowsAllCommands() {
    assertThat(run("completion", "bash")).isZero();
    assertThat(out.toString()).contains("mandala_agent_push", "--schedule", "mandala_ledger_show");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "agnet | unknown command 'agnet' | Did you mean 'mandala agent'? See 'mandala --help'.",
        "logs shop | unknown command | Did you mean 'mandala agent logs'?",
        "agent deploy . | unknown command | Did you mean 'mandala agent push'?",
        "agent logs shop --porject demo | unknown option | Did you mean '--project'?",
        "agent list --zebra=1 | unknown option '--zebra' | See 'mandala agent list --help'.",
        "offer --max-price 0.5 hello | '0.5' is not a whole number | See 'mandala offer --help'.",
        "offer --max-tokens 1k hello | '1k' is not a whole number | See 'mandala offer --help'.",
        "help agent psuh | unknown command 'psuh' | Did you mean 'mandala agent push'? See 'mandala agent --help'.",
        "nonsense | unknown command | See 'mandala --help'.",
        "runner | create, list, delete | See 'mandala runner --help'.",
        "agent push | Name either a folder | See 'mandala agent push --help'."
      })
  void aUsageErrorIsTheErrorAndOneHint(String arguments, String error, String hint) {
    assertThat(run(arguments.split(" "))).isEqualTo(2);
    assertThat(err.toString().lines())
        .satisfiesExactly(
            first -> assertThat(first).contains(error),
            second -> assertThat(second).startsWith(hint));
  }

  private int run(String... arguments) {
    CommandLine line = Main.commandLine(arguments);
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }
}
