package network.mandala.admin.doctor;

import java.util.List;
import java.util.stream.Collectors;
import network.mandala.cli.console.Table;
import network.mandala.text.PlainText;

/** The answer of a run. */
public record Report(boolean healthy, List<Finding> checks) {
  static Report of(List<Finding> checks) {
    return new Report(checks.stream().noneMatch(Report::hasFailed), checks);
  }

  /** A cause can be a log, so failures follow the table. */
  public String text() {
    var table = new Table("CHECK", "RESULT", "DETAIL");
    checks.forEach(
        one ->
            table.row(
                one.check(), one.result().word(), hasFailed(one) ? "see below" : one.detail()));
    return table
        + checks.stream()
            .filter(Report::hasFailed)
            .map(
                one ->
                    "\n\n%s failed\n  Cause:   %s\n  Remedy:  %s"
                        .formatted(
                            one.check(),
                            PlainText.lines(one.detail()).strip().replace("\n", "\n           "),
                            one.remedy()))
            .collect(Collectors.joining());
  }

  private static boolean hasFailed(Finding finding) {
    return finding.result() == Finding.Result.FAILED;
  }
}
