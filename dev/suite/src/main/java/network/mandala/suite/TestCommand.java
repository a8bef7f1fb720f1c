package network.mandala.suite;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.cli.console.OutputOption;
import network.mandala.cli.process.Checkout;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the tests, all or some, and counts them. */
@Command(
    name = "test",
    description =
        "Runs the core tests, or groups of the others. The core is linters, unit tests, the ledger, each controller and one journey on the cluster.",
    footer = {
      "The last line is the count. The logs are kept in target/test-logs.",
      "The local cluster keeps running. With CI=true, a skipped test fails."
    },
    mixinStandardHelpOptions = true)
final class TestCommand implements Callable<Integer> {
  @Mixin private OutputOption output;
  @Mixin private ClusterOption cluster;
  @ArgGroup private Choice choice = new Choice();

  /** Without any: the core. */
  private static final class Choice {
    @Option(names = "--unit", description = "Only the tests that start no server: the short loop.")
    private boolean unit;

    @Option(
        names = "--only",
        paramLabel = "NAME",
        description =
            "Only this test class, or CLASS#method; end to end tests run on the cluster that is up.")
    private String only;

    @Option(names = "--list", description = "List the groups.")
    private boolean list;

    @Option(names = "--group", paramLabel = "NAME", split = ",", description = "Only these groups.")
    private List<String> groups;

    @Option(
        names = "--changed",
        paramLabel = "MINUTES",
        description =
            "The groups beside the core that changed most recently in git, as many as fit.")
    private Integer minutes;

    @ArgGroup(exclusive = false)
    private Everything all;
  }

  private static final class Everything {
    @Option(
        names = "--all",
        required = true,
        description = "All groups. Some delete the local cluster.")
    private boolean all;

    @Option(names = "--from", paramLabel = "NAME", description = "Resume --all at this group.")
    private String from;
  }

  @Override
  public Integer call() {
    var checkout = Checkout.find();
    var console = output.console();
    var groups = TestGroups.load(checkout.root());
    if (choice.list) {
      console.answer(groups::table, groups.groups());
      return ExitCode.OK;
    }
    var summary =
        run(
            new TestRun(checkout, console, cluster, groups),
            groups,
            new GroupSchedule(console, InstantSource.system()));
    console.answer(summary::text, summary);
    return summary.ok() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private Summary run(TestRun run, TestGroups groups, GroupSchedule schedule) {
    if (choice.only != null) {
      return run.only(choice.only);
    }
    if (choice.unit) {
      return run.unit();
    }
    return choice.minutes == null
        ? schedule.run(named(groups), GroupSchedule.UNLIMITED, run::group)
        : schedule.run(run.groupsByLastChange(), Duration.ofMinutes(choice.minutes), run::group);
  }

  private List<TestGroup> named(TestGroups groups) {
    if (choice.all != null) {
      return choice.all.from == null ? groups.groups() : groups.from(choice.all.from);
    }
    return choice.groups == null
        ? List.of(groups.core())
        : choice.groups.stream().map(groups::get).toList();
  }
}
