package network.mandala.cli.key;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.connection.Target;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Ends a key. */
@Command(
    name = "revoke",
    description = "Revokes a key permanently. It takes effect within seconds.")
final class RevokeCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption ledger;

  @Parameters(
      index = "0",
      paramLabel = "ID",
      description = "The number of the key, from 'mandala key list'.")
  private long id;

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      description = "Its project (default: whichever of yours has it).")
  private String project;

  @Override
  public void run() {
    ledger.use(
        at -> {
          var owner = project == null ? owner(at) : project;
          var key = at.project(owner).credentials().revokeKey(id);
          var console = output.console();
          if (key.name().startsWith("agent ")) {
            console.progress(key.name() + " gets a new key, and its pods restart with it");
          }
          console.answer(
              () -> "key %d (%s) of project %s is revoked".formatted(id, key.key(), owner),
              Map.of("id", id, "project", owner, "state", "revoked"));
        });
  }

  private String owner(Target at) {
    Predicate<String> hasIt =
        name ->
            TenantError.ifFound(at.project(name).credentials()::keys).orElse(List.of()).stream()
                .anyMatch(key -> key.id() == id);
    return DefaultProject.find(command)
        .filter(hasIt)
        .or(() -> at.accounts().stream().filter(hasIt).findFirst())
        .orElseThrow(
            () ->
                new Failure(
                    "there is no key %d: see 'mandala key list --project PROJECT'".formatted(id)));
  }
}
