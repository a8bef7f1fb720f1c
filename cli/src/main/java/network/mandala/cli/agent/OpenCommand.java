package network.mandala.cli.agent;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.console.OutputOption;
import network.mandala.cli.exec.StreamCopier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Opens an Agent in the browser. */
@Command(
    name = "open",
    description =
        "Prints the URL of an agent, or of its frontend, and on a terminal opens it in your browser.",
    mixinStandardHelpOptions = true)
final class OpenCommand implements Runnable {
  /** The URL comes from a server, and the system's opener would also start files and programs. */
  private static final Pattern WEB_URL = Pattern.compile("https?://[\\w.:/-]+");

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
              .filter(WEB_URL.asMatchPredicate())
              .orElseThrow(
                  () ->
                      new Failure(
                          "agent %1$s has no URL: see 'mandala agent status %1$s --project %2$s'"
                              .formatted(reference.name(), reference.project())));
      console.answer(() -> url, Map.of("url", url));
      if (StreamCopier.hasTerminal()) {
        browse(url, console);
      }
    }
  }

  private static void browse(String url, Console console) {
    var system = System.getProperty("os.name");
    var opener =
        system.startsWith("Mac") ? "open" : system.startsWith("Windows") ? "explorer" : "xdg-open";
    try {
      new ProcessBuilder(opener, url)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      console.progress("cannot start " + opener + ": open the URL yourself");
    }
  }
}
