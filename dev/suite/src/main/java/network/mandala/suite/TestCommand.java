package network.mandala.suite;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.Checkout;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the tests, all or some, and counts them. */
@Command(
    name = "test",
    description =
        "Runs the core tests, or groups of the others. The core is the unit tests and one journey on the cluster.",
    footer = {
      "The last line is the count. The logs are kept in target/test-logs.",
      "The local cluster keeps running. With CI=true, a skipped test fails."
    })
final class TestCommand implements Callable<Integer> {
  @Mixin private OutputOption output;
  @Mixin private ClusterOption cluster;
  @ArgGroup private Choice choice = new Choice();

  @Option(
      names = "--within",
      paramLabel = "MINUTES",
      description = "Start no group that would end after this time, and name those that are left.")
  private int withinMinutes = Integer.MAX_VALUE;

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

    @Option(names = "--status", description = "Show which groups pass with this checkout's files.")
    private boolean status;

    @Option(
        names = "--shard",
        paramLabel = "N",
        arity = "0..1",
        description =
            "Only the groups of this shard. Without N, the commit's hash selects one that fits into CI.")
    private List<Integer> shards;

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
        description =
            "All groups that lack a pass with this checkout's files, failures first. Some delete the local cluster.")
    private boolean all;

    @Option(names = "--from", paramLabel = "NAME", description = "Resume --all at this group.")
    private String from;

    @Option(
        names = "--regular",
        description = "With --all: leave out the groups that only a release needs.")
    private boolean regular;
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
    if (choice.status) {
      var status = new RecordedRun(checkout, groups).loadStatus();
      console.answer(status::text, status);
      return ExitCode.OK;
    }
    var summary = run(checkout, console, groups);
    console.answer(summary::text, summary);
    return summary.ok() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private Summary run(Checkout checkout, Console console, TestGroups groups) {
    var run = new TestRun(checkout, console, cluster, groups);
    if ((choice.only != null || choice.unit) && withinMinutes != Integer.MAX_VALUE) {
      throw new Failure("--within chooses among groups: leave it out with --only and --unit");
    }
    if (choice.only != null) {
      return run.only(choice.only);
    }
    if (choice.unit) {
      return run.unit();
    }
    int minutes = choice.minutes == null ? withinMinutes : Math.min(withinMinutes, choice.minutes);
    if (minutes < 0) {
      throw new Failure(
          "the tests cannot run within %d minutes: give 0 or more".formatted(minutes));
    }
    var recorded = new RecordedRun(checkout, groups);
    var stages =
        choice.minutes == null
            ? stages(groups, recorded, checkout, console)
            : List.of(run.groupsByLastChange());
    var summary =
        new GroupSchedule(console, InstantSource.system(), groups.maySkip(), recorded::append)
            .run(stages, Duration.ofMinutes(minutes), run::batch);
    console.progress(recorded.loadStatus().sentence());
    return summary;
  }

  private List<List<TestGroup>> stages(
      TestGroups groups, RecordedRun recorded, Checkout checkout, Console console) {
    if (choice.all != null) {
      var wanted =
          (choice.all.from == null ? groups.groups() : groups.from(choice.all.from))
              .stream()
                  .filter(group -> !(choice.all.regular && groups.isForReleases(group)))
                  .toList();
      return GroupSchedule.stages(recorded.loadStatus().withoutPass(wanted), recorded.loadLatest());
    }
    if (choice.shards != null) {
      return GroupSchedule.stages(inShards(groups, checkout, console), Map.of());
    }
    return choice.groups == null
        ? List.of(List.of(groups.core()))
        : GroupSchedule.stages(choice.groups.stream().map(groups::get).toList(), Map.of());
  }

  private List<TestGroup> inShards(TestGroups groups, Checkout checkout, Console console) {
    if (!choice.shards.isEmpty()) {
      return choice.shards.stream().map(groups::shard).flatMap(List::stream).toList();
    }
    var revision = Revision.load(checkout.root());
    if (revision.commit().isEmpty()) {
      throw new Failure("Git knows no commit here that could select a shard: use --shard N");
    }
    int number = groups.shardOf(revision.commit());
    console.progress(
        "commit %s selects shard %d of %d: %s"
            .formatted(
                revision.describe(),
                number,
                groups.shards().size(),
                String.join(", ", groups.shards().get(number - 1))));
    return groups.shard(number);
  }
}
