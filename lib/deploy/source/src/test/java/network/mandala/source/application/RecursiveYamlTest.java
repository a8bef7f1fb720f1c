package network.mandala.source.application;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.plan.ApplicationChoice;
import network.mandala.plan.Deployed;
import network.mandala.plan.PlanRequest;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecursiveYamlTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          compose.yaml        | services: {web: {build: ., labels: &self [*self]}} | refused | expands to more than 100000 values or 50 levels | noted
          render.yaml         | services: &self [*self]     | refused | expands to more than 100000 values or 50 levels | noted
          heroku.yml          | run: &self {web: *self}     | noted   | it contains itself, or has too many levels      | ignored
          pnpm-workspace.yaml | packages: &self [[*self]]   | ignored | ''                                              | ignored
          mandala-app.yaml    | services: &self {web: *self} | refused | services.web has no key web                    | refused
          """)
  void aFileThatContainsItselfIsRefusedNotedOrIgnored(
      String path, String text, String result, String words, String resultWithoutFile) {
    var files = FilesOf.of("package.json", "{}", "index.js", PlannedFiles.SERVER, path, text);
    var withoutFile = Deployed.NOTHING.withChoice(ApplicationChoice.NONE.orNoFile());

    var report = new PlanReport(files, files, PlanRequest.NONE, Deployed.NOTHING).text();
    var reportWithoutFile = new PlanReport(files, files, PlanRequest.NONE, withoutFile).text();

    assertThat(resultFor(path, report)).as(report).isEqualTo(result);
    assertThat(report).contains(words);
    assertThat(resultFor(path, reportWithoutFile))
        .as(reportWithoutFile)
        .isEqualTo(resultWithoutFile);
  }

  private static String resultFor(String path, String report) {
    if (report.startsWith("== first push\nrefused")) {
      return "refused";
    }
    return report.lines().anyMatch(line -> line.startsWith("NOTE") && line.contains(path))
        ? "noted"
        : "ignored";
  }
}
