package network.mandala.cli.project;

import network.mandala.cli.connection.TargetOption;
import network.mandala.tenant.api.InvitationCode;
import network.mandala.terminal.OutputOption;
import network.mandala.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Uses an invitation link. */
@Command(
    name = "join",
    description =
        "Joins a project with an invitation link. Its owners control the money and the secrets that you put into it.")
final class JoinCommand implements Runnable {

  @Mixin private OutputOption output;
  @Mixin private TargetOption target;

  @Parameters(paramLabel = "LINK", description = "The link, or its part from mj_ on.")
  private String link;

  @Override
  public void run() {
    var code = InvitationCode.parse(link);
    var console = output.console();
    try (var at = target.open()) {
      var joined = at.api().join(code);
      if (joined.invitedBy() == null) {
        console.progress("you were a member already, so nothing has changed");
      }
      AcceptCommand.warnOfSharedName(at.api().listProjects(), joined.project(), console);
      console.answer(
          () ->
              "you are %s of project %s (%s)"
                  .formatted(
                      AdminCommand.word(joined.role()),
                      PlainText.line(joined.name()),
                      joined.project()),
          joined);
    }
  }
}
