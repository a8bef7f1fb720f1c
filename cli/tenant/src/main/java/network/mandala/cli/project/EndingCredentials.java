package network.mandala.cli.project;

import java.util.function.Supplier;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.DependentCredentials;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.text.ShellWords;

/** Says which tokens and API keys end with a member's role, before that role is taken away. */
final class EndingCredentials {
  private static final String UNKNOWN = "cannot tell which tokens and API keys end: ";

  private EndingCredentials() {}

  /** Access can be taken away even where this cannot be read, as with an older bridge. */
  static void announce(
      Supplier<DependentCredentials> load,
      String project,
      Console console,
      ConfirmOption confirmation) {
    DependentCredentials ending;
    try {
      ending = load.get();
    } catch (TenantError e) {
      // A viewer may not ask, and has made nothing that others depend on.
      if (e.code() != ErrorCode.FORBIDDEN) {
        console.progress(UNKNOWN + e.getMessage());
      }
      return;
    } catch (Failure e) {
      // A provider's kubeconfig removes members also where it cannot open the ledger.
      console.progress(UNKNOWN + e.getMessage());
      return;
    }
    if (!ending.equals(DependentCredentials.NONE)) {
      describe(ending, project).lines().forEach(console::progress);
      confirmation.require("Revoke them?");
    }
  }

  static String describe(DependentCredentials ending, String project) {
    if (ending.equals(DependentCredentials.NONE)) {
      return "no token or API key ends with this role";
    }
    var table = new Table("KIND", "ID", "NAME", "LAST CALL");
    ending
        .tokens()
        .forEach(
            one ->
                table.row(
                    one.resource() == null ? "token" : "grant",
                    String.valueOf(one.id()),
                    one.name(),
                    null));
    ending
        .keys()
        .forEach(one -> table.row("key", String.valueOf(one.id()), one.name(), one.lastCallAt()));
    return """
        these end with this role:
        %s
        an owner keeps a token or key by running 'mandala KIND adopt ID --project %s' beforehand\
        """
        .formatted(table.toString().stripTrailing(), ShellWords.quote(project));
  }
}
