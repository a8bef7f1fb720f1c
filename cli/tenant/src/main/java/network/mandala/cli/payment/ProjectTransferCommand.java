package network.mandala.cli.payment;

import network.mandala.cli.connection.NamespaceOption;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.identity.HexId;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Moves balance for a project's owner. */
@Command(
    name = "transfer",
    description = "Moves paid balance to another project of the same provider.")
public final class ProjectTransferCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption place;
  @Mixin private NamespaceOption namespace;
  @Mixin private KeyOption key;

  @Parameters(index = "0", paramLabel = "FROM", description = "A project that you own.")
  private String from;

  @Parameters(
      index = "1",
      paramLabel = "TO",
      description = "One of your projects, or the ID of anybody's.")
  private String to;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "SATOSHIS",
      converter = AmountConverter.class,
      description = "Whole satoshis (default: all that was paid and is left).")
  private Long satoshis;

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open(namespace.name(), _ -> {})) {
      var receiver =
          at instanceof Target.Remote && !HexId.isValid(to)
              ? at.project(to).billing().balance().projectId()
              : to;
      confirmation.require(
          "Move %s from %s to %s?"
              .formatted(satoshis == null ? "the paid balance" : satoshis + " sat", from, to));
      var moved = at.project(from).transfers().transfer(receiver, satoshis, key.announce(console));
      console.answer(
          () ->
              "moved %d sat from %s to %s; %d sat are left"
                  .formatted(moved.satoshis(), from, to, moved.balanceSatoshis()),
          moved);
    }
  }
}
