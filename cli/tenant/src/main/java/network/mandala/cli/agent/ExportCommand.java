package network.mandala.cli.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.project.ProjectOption;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.service.archive.ApplicationArchive;
import network.mandala.tenant.service.archive.ApplicationExport;
import network.mandala.tenant.service.archive.ArchiveWriter;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.TemporaryFile;
import network.mandala.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes a whole application to a file on this machine. */
@Command(
    name = "export",
    description =
        "Writes an agent with its services, source, secrets and data to an encrypted file. The passphrase is asked for, or is $MANDALA_PASSPHRASE.")
final class ExportCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;
  @Mixin private TimeoutOption timeout = new TimeoutOption("10m");

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the agent.")
  private String name;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "Written once the archive is whole, such as shop.tar.age.")
  private Path file;

  @Override
  public void run() {
    var console = output.console();
    var passphrase = Passphrase.ofProcess().choose();
    try (var part = TemporaryFile.beside(file);
        var at = target.open()) {
      var api = at.project(project.name());
      ArchivedApplication application;
      try (var out = Files.newOutputStream(part.path())) {
        application =
            new ApplicationExport(api, new HeldDataPods(api, console, timeout), console::progress)
                .write(name, new ArchiveWriter(out, passphrase));
      }
      console.progress("checking the archive");
      try (var archive = ApplicationArchive.open(part.path(), passphrase)) {
        archive.verify();
      }
      long bytes = Files.size(part.path());
      part.moveTo(file);
      report(console, application, bytes);
    } catch (IOException e) {
      throw new Failure("cannot export to " + file + ": " + Failure.words(e), e);
    }
  }

  private void report(Console console, ArchivedApplication application, long bytes) {
    var agents = application.agents().stream().map(ArchivedAgent::name).toList();
    var hidden = application.missingSecrets();
    application.notes().forEach(note -> console.progress("note: " + PlainText.line(note)));
    if (!hidden.isEmpty()) {
      console.progress(
          "note: The import will ask for the hidden secrets " + String.join(", ", hidden) + ".");
    }
    console.answer(
        () ->
            "wrote %s (%s) with %s"
                .formatted(file, TransferProgress.size(bytes), String.join(", ", agents)),
        Map.of(
            "file",
            file.toString(),
            "bytes",
            bytes,
            "agents",
            agents,
            "hiddenSecrets",
            hidden,
            "notes",
            application.notes()));
  }
}
