package network.mandala.cli.token;

import java.time.Duration;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectOption;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The group of commands about tokens. */
@Command(
    name = "token",
    description =
        "Manages tokens (mt_...) for CI, assistants and callers of agents. Each has one role in one project.")
public final class TokenCommand {
  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description =
          "Creates a token and prints it once. Use it as MANDALA_TOKEN, with --remote, or as the bearer token of a call to an agent.")
  void create(
      @Mixin OutputOption output,
      @Mixin LedgerTargetOption target,
      @Mixin ProjectOption project,
      @Option(
              names = "--role",
              paramLabel = "ROLE",
              defaultValue = "deployer",
              description =
                  "caller (only calls agents), viewer, deployer or admin (default ${DEFAULT-VALUE}).")
          TenantRole role,
      @Option(
              names = "--expires",
              paramLabel = "DURATION",
              defaultValue = "30d",
              description = "Lifetime, at most 3650d (default ${DEFAULT-VALUE}).")
          Duration lifetime,
      @Option(names = "--name", paramLabel = "NAME", description = "Label for the token.")
          String name) {
    target.use(
        at -> {
          var token =
              at.project(project.name())
                  .credentials()
                  .createToken(name, role, lifetime.toSeconds());
          var console = output.console();
          console.progress(
              "token %d is %s of project %s until %s: keep it, it is not shown again"
                  .formatted(token.id(), role, project.name(), token.expiresAt()));
          console.answer(token::token, token);
        });
  }

  @Command(
      name = "list",
      aliases = "ls",
      description =
          "Lists the tokens of a project and the OAuth grants of its members, newest first.",
      mixinStandardHelpOptions = true)
  void list(
      @Mixin OutputOption output,
      @Mixin LedgerTargetOption target,
      @Mixin ProjectOption project,
      @Option(
              names = "--mine",
              description = "Only your own OAuth grants. A viewer may list these.")
          boolean mine) {
    target.use(
        at -> {
          var credentials = at.project(project.name()).credentials();
          var tokens = mine ? credentials.grants() : credentials.tokens();
          var table =
              new Table(
                  "ID", "NAME", "ROLE", "STATE", "EXPIRES", "CREATED BY", "ENDS WITH", "ONLY FOR");
          tokens.forEach(
              token ->
                  table.row(
                      String.valueOf(token.id()),
                      token.name(),
                      token.role().toString(),
                      token.state(),
                      token.expiresAt(),
                      token.createdBy(),
                      token.parent(),
                      token.resource()));
          output.console().answer(table::toString, tokens);
        });
  }

  @Command(
      name = "revoke",
      description = "Revokes a token at once, with the API keys that it made.",
      mixinStandardHelpOptions = true)
  void revoke(
      @Mixin OutputOption output,
      @Mixin LedgerTargetOption target,
      @Mixin ProjectOption project,
      @Parameters(paramLabel = "ID", description = "From 'mandala token list'.") long id,
      @Option(
              names = "--mine",
              description = "It is your own OAuth grant. A viewer may revoke that.")
          boolean mine) {
    target.use(
        at -> {
          var credentials = at.project(project.name()).credentials();
          var revoked = mine ? credentials.revokeGrant(id) : credentials.revokeToken(id);
          output.console().answer(() -> "token " + id + " is revoked", revoked);
        });
  }

  @Command(
      name = "adopt",
      mixinStandardHelpOptions = true,
      description =
          "Makes you, an owner, the parent of a token, so that it outlasts the member who made it.")
  void adopt(
      @Mixin OutputOption output,
      @Mixin LedgerTargetOption target,
      @Mixin ProjectOption project,
      @Parameters(paramLabel = "ID", description = "From 'mandala token list'.") long id) {
    target.use(
        at ->
            output
                .console()
                .answer(
                    () ->
                        "token %d is yours, and lasts while you are an owner or admin"
                            .formatted(id),
                    at.project(project.name()).credentials().adoptToken(id)));
  }
}
