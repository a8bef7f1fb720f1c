package network.mandala.cli.connection;

import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import network.mandala.cli.console.Table;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows where commands go, and as whom. */
@Command(name = "whoami", description = "Shows your identity, server and default project.")
public final class WhoamiCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;

  private record Identity(String user, String server, String project) {}

  @Override
  public void run() {
    try (var at = target.open()) {
      var identity = new Identity(user(at), at.url(), DefaultProject.find(command).orElse(null));
      output
          .console()
          .answer(
              () ->
                  new Table("USER", "SERVER", "PROJECT")
                      .row(identity.user(), identity.server(), identity.project())
                      .toString(),
              identity);
    }
  }

  private static String user(Target at) {
    return switch (at) {
      case Target.Remote remote -> remote.bridge().identityKey();
      case Target.Cluster cluster ->
          cluster
              .client()
              .resource(new SelfSubjectReview())
              .create()
              .getStatus()
              .getUserInfo()
              .getUsername();
    };
  }
}
