package network.mandala.cli.project;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Table;
import network.mandala.crds.project.Role;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes, lists and revokes invitation links. */
@Command(name = "invite", description = "Invites people by link, without knowing their keys.")
final class InviteCommand {

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description =
          "Prints a link with which one person can join. It ends if you lose the right to invite.")
  void create(
      @Mixin OutputOption output,
      @Mixin TargetOption target,
      @Parameters(paramLabel = "NAME", description = "The project.") String project,
      @Option(
              names = "--role",
              paramLabel = "ROLE",
              defaultValue = "viewer",
              description = "${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
          Role role,
      @Option(names = "--label", paramLabel = "LABEL", description = "For the new member.")
          String label,
      @Option(
              names = "--expires",
              paramLabel = "DURATION",
              defaultValue = "7d",
              description = "Lifetime, at most 30d (default ${DEFAULT-VALUE}).")
          Duration lifetime) {
    var console = output.console();
    try (var at = target.open()) {
      var link = at.project(project).members().invite(role, label, lifetime.toSeconds());
      console.progress(
          "whoever uses this link first, before %s, becomes %s. It is not shown again"
              .formatted(link.expiresAt(), AdminCommand.word(role)));
      console.progress("without a browser: mandala project join LINK --remote " + at.url());
      console.answer(() -> Objects.requireNonNullElse(link.url(), link.code()), link);
    }
  }

  @Command(
      name = "list",
      aliases = "ls",
      mixinStandardHelpOptions = true,
      description = "Lists the links that can still be used.")
  void list(
      @Mixin OutputOption output, @Mixin TargetOption target, @Mixin ProjectParameter project) {
    try (var at = target.open()) {
      var links = at.project(project.name()).members().links();
      var actors = ActorNames.load(at, project.name());
      var table = new Table("ID", "ROLE", "EXPIRES", "BY", "LABEL");
      for (var link : links) {
        table.row(
            link.id(),
            AdminCommand.word(link.role()),
            link.expiresAt().toString(),
            actors.of(link.createdBy()),
            link.label());
      }
      output
          .console()
          .answer(() -> links.isEmpty() ? "no open invitation links" : table.toString(), links);
    }
  }

  @Command(name = "revoke", mixinStandardHelpOptions = true, description = "Ends a link.")
  void revoke(
      @Mixin OutputOption output,
      @Mixin TargetOption target,
      @Parameters(paramLabel = "NAME", description = "The project.") String project,
      @Parameters(
              paramLabel = "ID",
              description = "From 'mandala project invite list', or the link itself.")
          String id) {
    try (var at = target.open()) {
      at.project(project).members().revoke(id);
      output.console().answer(() -> "link %s is revoked".formatted(id), Map.of("revoked", id));
    }
  }
}
