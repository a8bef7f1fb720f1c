package network.mandala.source.application;

import static org.assertj.core.api.Assertions.assertThatCode;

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
          compose.yaml        | services: {web: {build: ., labels: &self [*self]}}
          render.yaml         | services: &self [*self]
          heroku.yml          | run: &self {web: *self}
          pnpm-workspace.yaml | packages: &self [[*self]]
          mandala-app.yaml    | services: &self {web: *self}
          """)
  void aFileThatContainsItselfIsRefusedOrIgnored(String path, String text) {
    var files = FilesOf.of("package.json", "{}", "index.js", PlannedFiles.SERVER, path, text);
    var withoutFile = Deployed.NOTHING.withChoice(ApplicationChoice.NONE.orNoFile());

    assertThatCode(() -> new PlanReport(files, files, PlanRequest.NONE, withoutFile).text())
        .doesNotThrowAnyException();
    assertThatCode(() -> new PlanReport(files, files, PlanRequest.NONE, Deployed.NOTHING).text())
        .doesNotThrowAnyException();
  }
}
