package network.mandala.cli.agent;

import java.util.Map;
import java.util.Optional;
import network.mandala.cli.browser.Browser;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Opens an Agent in the browser. */
@Command(
    name = "open",
    description =
        "Prints the URL of an agent, or of its frontend, and on a terminal opens it in your browser.")
final class OpenCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private AgentReference reference;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var url =
          Optional.ofNullable(
                  at.project(reference.project()).agents().get(reference.name()).getStatus())
              .map(status -> status.frontendUrl() == null ? status.url() : status.frontendUrl())
              .filter(Browser::isWebUrl)
              .orElseThrow(
                  () ->
                      new Failure(
                          "agent %1$s has no URL, as when it is private or has no port: see 'mandala agent status %1$s --project %2$s'"
                              .formatted(reference.name(), ShellWords.quote(reference.project()))));
      console.answer(() -> url, Map.of("url", url));
      Browser.open(url, console);
    }
  }
}
