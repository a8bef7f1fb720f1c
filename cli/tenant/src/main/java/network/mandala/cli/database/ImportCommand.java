package network.mandala.cli.database;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Loads a dump by way of a backup, so that the database changes only once the dump is known to
 * load.
 */
@Command(
    name = "import",
    description =
        "Replaces a database with a dump. It makes a backup first. A dump that does not load changes nothing.")
final class ImportCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;
  @Mixin private ConfirmOption confirmation;

  @Parameters(
      index = "2",
      paramLabel = "FILE",
      description =
          "SQL, an archive of pg_dump or mongodump, or an RDB file; plain or in gzip. - is standard input.")
  private Path file;

  @Override
  public void run() {
    var console = output.console();
    boolean piped = file.toString().equals("-");
    if (!piped && (!Files.isReadable(file) || Files.isDirectory(file))) {
      throw new Failure("there is no file " + file + " that can be read");
    }
    try (var at = target.open()) {
      confirmation.require(
          "Replace %s of agent %s in project %s with %s?"
              .formatted(reference.engine().word(), reference.agent(), reference.project(), file));
      var requests = new DatabaseRequests(at.project(reference.project()), reference, console);
      requests.prepareImport();
      var undo =
          "mandala database restore %s %s --project %s --from "
              .formatted(
                  reference.agent(),
                  reference.engine().word(),
                  ShellWords.quote(reference.project()));
      var done =
          new DatabaseImport(
                  ImportRequests.of(requests, file), file.toString(), undo, console::progress)
              .run();
      console.answer(
          () ->
              "%s of %s is imported; backup %s has what it held before%s"
                  .formatted(
                      reference.engine().word(),
                      reference.agent(),
                      done.previous(),
                      done.notes().stream()
                          .map(note -> "\nnote: " + note)
                          .collect(Collectors.joining())),
          Map.of("previous", done.previous(), "imported", done.imported(), "notes", done.notes()));
    }
  }
}
