package network.mandala.admin.install;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.admin.preflight.CheckResult;
import network.mandala.cli.console.Table;
import network.mandala.terminal.Failure;

/**
 * What {@code mandala install} found, and the values that it keeps. Pure.
 *
 * @param values the provider's, with those that follow from the checks
 */
record InstallPlan(List<CheckResult> checks, Map<String, Object> values) {

  static InstallPlan of(List<CheckResult> checks, ChartValues given) {
    var derived = new HashMap<String, Object>();
    checks.forEach(check -> derived.putAll(check.values()));
    return new InstallPlan(checks, given.with(derived).asMap());
  }

  String table() {
    var table = new Table("CHECK", "RESULT", "DETAILS");
    checks.forEach(
        check ->
            table.row(
                check.check(), check.level().name().toLowerCase(Locale.ROOT), check.message()));
    return table.toString();
  }

  static void requirePassed(List<CheckResult> checks) {
    var failed =
        checks.stream()
            .filter(check -> check.level() == CheckResult.Level.FAILED)
            .map(check -> check.check() + ": " + check.message().strip())
            .toList();
    if (!failed.isEmpty()) {
      throw new Failure("nothing was installed. " + String.join("; ", failed));
    }
  }
}
