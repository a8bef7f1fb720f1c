package network.mandala.cli.project;

import java.util.List;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Table;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Role;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the projects in which somebody has given the caller's key a role. */
@Command(
    name = "invitations",
    description = "Shows the projects that your key is invited to. Anybody can invite it.")
final class InvitationsCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;

  private record Invitation(String id, String name, Role role, String invitedBy) {
    static Invitation of(Project project) {
      var member = project.getSpec().admins().getFirst();
      return new Invitation(
          project.getMetadata().getName(),
          project.getSpec().displayName(),
          member.role(),
          member.invitedBy());
    }
  }

  @Override
  public void run() {
    try (var at = place.open()) {
      var invitations = at.api().listInvitations().stream().map(Invitation::of).toList();
      output.console().answer(() -> table(invitations), invitations);
    }
  }

  private static String table(List<Invitation> invitations) {
    if (invitations.isEmpty()) {
      return "no invitations";
    }
    var table = new Table("ID", "CALLED", "ROLE", "INVITED BY");
    invitations.forEach(
        one -> table.row(one.id(), one.name(), AdminCommand.word(one.role()), one.invitedBy()));
    return table.toString();
  }
}
