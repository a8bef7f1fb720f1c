package network.mandala.cli.call;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.connection.ProjectNames;
import network.mandala.cli.console.RowsOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectOption;
import network.mandala.tenant.api.Calls;
import network.mandala.tenant.api.request.CallSide;
import network.mandala.tenant.api.view.CallPage;
import network.mandala.tenant.api.view.CallView;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows the calls that a project has paid or earned. */
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the calls that a project has paid or earned, newest first.")
final class ListCommand implements Runnable {
  private static final int PAGE = 1000;
  private static final int MAX_CALLS = 100_000;
  private static final Pattern PROJECT = Pattern.compile("^[\\w-]+(?=/)|(?<=^project:).+");

  @Mixin private RowsOption rows;
  @Mixin private LedgerTargetOption ledger;
  @Mixin private ProjectOption project;
  @Spec private CommandSpec command;

  @Option(names = "--side", paramLabel = "SIDE", description = "paid or earned (default: both).")
  private CallSide side;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "50",
      description = "At most this many, up to 100000 (default ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = "--before",
      paramLabel = "NUMBER",
      description = "Only calls before the one with this number.")
  private Long before;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Also write their signed receipts to this file, one a line.")
  private Path file;

  @Override
  public void run() {
    if (limit < 1 || limit > MAX_CALLS) {
      throw new ParameterException(command.commandLine(), "--limit is from 1 to " + MAX_CALLS);
    }
    ledger.use(
        at -> {
          var all = load(at.project(project.name()).calls());
          if (file != null) {
            save(all);
          }
          rows.answer(
              CallView.class,
              all.calls(),
              () ->
                  all.calls().isEmpty()
                      ? "no paid calls"
                      : table(all.calls(), ProjectNames.load(at)));
        });
  }

  private CallPage load(Calls calls) {
    var all = new ArrayList<CallView>();
    var from = before;
    while (true) {
      var page = calls.list(side, from, Math.min(PAGE, limit - all.size()));
      all.addAll(page.calls());
      if (page.calls().size() < PAGE || all.size() >= limit) {
        return new CallPage(all, page.keys());
      }
      from = all.getLast().sequence();
    }
  }

  private void save(CallPage all) {
    try {
      Files.write(file, all.calls().stream().map(CallView::receipt).toList());
    } catch (IOException e) {
      throw new Failure("cannot write " + file + ": " + e.getMessage(), e);
    }
    var err = command.commandLine().getErr();
    err.printf(
        "wrote %d receipts; check them: mandala ledger verify --calls %s --key %s%n",
        all.calls().size(), file, String.join(",", all.keys()));
    err.flush();
  }

  private static String table(List<CallView> calls, ProjectNames own) {
    var names =
        own.beside(
            calls.stream()
                .flatMap(call -> Stream.of(call.agent(), call.caller()))
                .filter(Objects::nonNull)
                .flatMap(text -> PROJECT.matcher(text).results())
                .map(MatchResult::group)
                .toList());
    var table = new Table("NUMBER", "TIME", "SIDE", "AGENT", "PATH", "PRICE", "EARNED", "CALLER");
    for (var call : calls) {
      table.row(
          String.valueOf(call.sequence()),
          call.at(),
          call.side().toString(),
          withName(call.agent(), names),
          call.path(),
          call.priceSatoshis() + " sat",
          call.side() == CallSide.EARNED ? call.earnedSatoshis() + " sat" : null,
          withName(call.caller(), names));
    }
    return table.toString();
  }

  /** The text is an agent, {@code PROJECT/NAME}, or a caller, such as {@code project:PROJECT}. */
  static String withName(String text, ProjectNames names) {
    return text == null
        ? null
        : PROJECT
            .matcher(text)
            .replaceFirst(id -> Matcher.quoteReplacement(names.nameOf(id.group())));
  }
}
