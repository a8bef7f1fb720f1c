package network.mandala.suite;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.cli.console.Table;
import network.mandala.suite.GroupResult.Verdict;

/** The result of every group at one revision. */
record SuiteStatus(Revision revision, List<GroupResult> groups) {
  static SuiteStatus of(
      Revision revision, List<TestGroup> groups, Map<String, GroupResult> results) {
    return new SuiteStatus(
        revision,
        groups.stream()
            .map(TestGroup::name)
            .map(name -> results.getOrDefault(name, new GroupResult(name, Verdict.NOT_RUN, 0)))
            .toList());
  }

  List<TestGroup> withoutPass(List<TestGroup> wanted) {
    var passed = passed();
    return wanted.stream().filter(group -> !passed.contains(group.name())).toList();
  }

  String sentence() {
    return "%d of %d groups pass at %s"
        .formatted(passed().size(), groups.size(), revision.describe());
  }

  String text() {
    var table = new Table("GROUP", "RESULT", "SECONDS");
    for (var result : groups) {
      table.row(
          result.group(),
          result.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' '),
          result.verdict() == Verdict.NOT_RUN ? null : String.valueOf(result.seconds()));
    }
    return "%s%n%n%s".formatted(table, sentence());
  }

  private List<String> passed() {
    return groups.stream()
        .filter(result -> result.verdict() == Verdict.PASSED)
        .map(GroupResult::group)
        .toList();
  }
}
