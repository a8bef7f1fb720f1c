package network.mandala.admin.migrate;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.legacy.FedAiVariables;
import network.mandala.legacy.LaterVariables;
import network.mandala.legacy.MandalaNodeVariables;
import network.mandala.legacy.Variable;
import org.junit.jupiter.api.Test;

/** The page's tables of variables are made from the code's; {@code -Ddocs.write} rewrites them. */
class MigratePageTest {
  private static final Path PAGE = Path.of("../..", "docs", "reference", "compatibility.md");

  @Test
  void thePageMapsEveryVariableAsTheCodeDoes() throws IOException {
    var mandalaNode =
        table(MandalaNodeVariables.ALL)
            + "\nOnly in its code and its GPU branch:\n\n"
            + table(LaterVariables.MANDALA_NODE);
    var fedAi =
        table(FedAiVariables.ALL)
            + "\nOf the second generation, `mandala migrate settings` also converts:\n\n"
            + table(LaterVariables.FED_AI);

    var page = with(with(Files.readString(PAGE), "mandala-node", mandalaNode), "fed-ai", fedAi);
    if (System.getProperty("docs.write") != null) {
      Files.writeString(PAGE, page);
    }

    assertThat(PAGE).hasContent(page);
  }

  private static String with(String page, String section, String content) {
    var begin = "<!-- BEGIN %s -->\n".formatted(section);
    var end = "<!-- END %s -->".formatted(section);
    assertThat(page).containsSubsequence(begin, end);
    return page.substring(0, page.indexOf(begin) + begin.length())
        + "\n"
        + content
        + "\n"
        + page.substring(page.indexOf(end));
  }

  private static String table(List<Variable<?>> variables) {
    return "| Variable | Form | Default there | Chart value | Note |\n|---|---|---|---|---|\n"
        + variables.stream().map(MigratePageTest::row).collect(joining());
  }

  private static String row(Variable<?> variable) {
    var value = variable.isSecret() ? "A Secret, named in `%s`" : "`%s`";
    return "| `%s` | %s | %s | %s | %s |\n"
        .formatted(
            variable.name(),
            variable.form().description(),
            variable.fallback().isEmpty()
                ? ""
                : "`" + variable.fallback().replace(",", "`, `") + "`",
            variable.chartValue().isEmpty() ? "None" : value.formatted(variable.chartValue()),
            variable.note());
  }
}
