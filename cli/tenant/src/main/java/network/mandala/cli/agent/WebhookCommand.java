package network.mandala.cli.agent;

import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.view.GitWebhook;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what a Git server needs to report pushes and pull requests. */
@Command(
    name = "webhook",
    description = "Shows the address and the secret for a webhook of GitHub, GitLab or Gitea.")
final class WebhookCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;
  @Mixin private ConfirmOption confirmation;

  @Option(
      names = "--rotate",
      description =
          "Replace the secret, which all agents of the project share, and delete their previews. Needs the role admin.")
  private boolean rotate;

  @Override
  public void run() {
    try (var at = place.open()) {
      var project = at.project(reference.project());
      if (project.agents().get(reference.name()).getSpec().source().git() == null) {
        throw new Failure(
            "agent %s follows no repository: push a URL first".formatted(reference.name()));
      }
      var webhook = rotate ? rotate(project) : project.pushes().webhook(reference.name());
      var address =
          at instanceof Target.Remote remote
              ? remote.url().replaceFirst("/$", "") + webhook.path()
              : webhook.path() + " at the provider's bridge";
      output
          .console()
          .answer(
              () ->
                  "address  %s\nsecret   %s\nevents   push, pull request"
                      .formatted(address, webhook.secret()),
              webhook);
    }
  }

  private GitWebhook rotate(ProjectApi project) {
    confirmation.require(
        "Replace the webhook secret of project %s, and delete its previews?"
            .formatted(project.name()));
    var webhook = project.pushes().rotateWebhook(reference.name());
    output
        .console()
        .progress(
            "the old secret is refused now: enter the new one in each webhook of the project. A pull request gets its preview back with its next delivery");
    return webhook;
  }
}
