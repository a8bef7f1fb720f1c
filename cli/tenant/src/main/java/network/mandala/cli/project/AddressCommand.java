package network.mandala.cli.project;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.Addresses;
import network.mandala.tenant.api.view.AddressView;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows and chooses what stands for a project in host names. */
@Command(
    name = "address",
    description = "Shows the addresses of a project's agents, or chooses the main one.")
final class AddressCommand implements Runnable {

  private enum Kind {
    READABLE,
    ID
  }

  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption target;
  @Mixin private ProjectParameter project;

  @Option(
      names = "--use",
      paramLabel = "KIND",
      description =
          "readable or id: the address that programs get in MANDALA_URL. A change restarts the agents.")
  private Kind use;

  @Override
  public void run() {
    try (var at = target.open()) {
      var address = chosen(at.project(project.name()).addresses());
      var table = new Table("KIND", "ADDRESS", "MAIN");
      if (address.readable() != null) {
        table.row(row("readable", address.readable(), address));
      }
      table.row(row("id", address.id(), address));
      output.console().answer(table::toString, address);
    }
  }

  private AddressView chosen(Addresses addresses) {
    var before = addresses.get();
    if (use == null || (use == Kind.ID) == before.main().equals(before.id())) {
      return before;
    }
    output
        .console()
        .progress(
            "the agents restart or are built again, and lose the files outside their volumes. Both addresses lead to them, but a program that checks its host may accept only the main one");
    if (before.readable() == null) {
      output.console().progress("the project's name becomes part of its public address, for good");
    }
    confirmation.require("Change the main address?");
    return addresses.use(use == Kind.READABLE);
  }

  private static String[] row(String kind, String label, AddressView address) {
    return new String[] {
      kind, "AGENT." + label + ".DOMAIN", label.equals(address.main()) ? "yes" : "no"
    };
  }
}
