package network.mandala.admin.code;

import java.time.Duration;
import network.mandala.ledger.code.CodeKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The group of commands about invitations. */
@Command(
    name = "invitation",
    description = "Manages invitations. Each lets one key create projects.")
public final class InvitationCommand {
  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Creates an invitation and prints its code once.")
  void create(
      @Mixin CodeOptions options,
      @Option(
              names = "--key",
              paramLabel = "IDENTITY_KEY",
              description = "Admit this key at once, for clients that cannot send a code.")
          String key,
      @Option(
              names = "--note",
              paramLabel = "TEXT",
              description = "For your own records, at most 200 characters.")
          String note,
      @Option(
              names = "--expires",
              paramLabel = "DURATION",
              description = "How long the code works, at most 3650d (default: forever).")
          Duration lifetime) {
    options.create(
        CodeKind.INVITATION, (codes, actor) -> codes.createInvitation(key, note, lifetime, actor));
  }

  @Command(
      name = "list",
      aliases = "ls",
      mixinStandardHelpOptions = true,
      description = "Lists invitations, newest first.")
  void list(
      @Mixin CodeOptions options,
      @Option(
              names = "--limit",
              paramLabel = "COUNT",
              defaultValue = "1000",
              description = "Maximum number of rows (default ${DEFAULT-VALUE}).")
          int limit) {
    options.list(CodeKind.INVITATION, limit);
  }

  @Command(
      name = "revoke",
      mixinStandardHelpOptions = true,
      description = "Revokes an invitation. Projects that were created with it stay.")
  void revoke(
      @Mixin CodeOptions options,
      @Parameters(paramLabel = "ID", description = "From 'mandala invitation list'.") long id) {
    options.revoke(CodeKind.INVITATION, id);
  }
}
