package network.mandala.cli.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.tenant.service.folder.Template;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes a small program to begin with. */
@Command(
    name = "new",
    description =
        "Creates a starter program in a new folder. Templates: chat, chat-agent, openclaw, "
            + "agidentity, n8n, mcp-node, mcp-python.")
final class NewCommand implements Runnable {
  @Mixin private OutputOption output;

  @Parameters(index = "0", paramLabel = "TEMPLATE", description = "Name of the template.")
  private String template;

  @Parameters(index = "1", paramLabel = "DIR", description = "The new folder.")
  private Path folder;

  @Override
  public void run() {
    var chosen =
        Template.parse(template)
            .orElseThrow(
                () ->
                    new Failure(
                        "there is no template %s; there are:\n%s"
                            .formatted(template, Template.list())));
    try {
      requireEmpty();
      chosen.writeTo(folder);
    } catch (IOException e) {
      throw new Failure("cannot write to " + folder + ": " + e.getMessage(), e);
    }
    var push =
        "mandala agent push %s --project PROJECT".formatted(ShellWords.quote(folder.toString()));
    output
        .console()
        .answer(
            () ->
                "%s has %s. Run it with:\n%s"
                    .formatted(folder, String.join(", ", chosen.files()), push),
            Map.of("folder", folder.toString(), "files", chosen.files(), "push", push));
  }

  private void requireEmpty() throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    if (!Files.isDirectory(folder)) {
      throw new Failure(folder + " is a file: name a new folder");
    }
    try (var files = Files.list(folder)) {
      if (files.findAny().isPresent()) {
        throw new Failure("the folder " + folder + " is not empty: name a new one");
      }
    }
  }
}
