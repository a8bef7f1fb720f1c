package network.mandala.cli.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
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
        "Replaces a database with a dump. It makes a backup first, and tries the dump on a scratch server: one that fails there changes nothing.",
    mixinStandardHelpOptions = true)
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
      if (!requests.hasBackups()) {
        console.progress("making a first backup, whose volume the import needs");
        requests.backup();
      }
      var staged = stage(requests, piped, console);
      try {
        requests.restore(staged.getLast());
      } catch (Failure e) {
        if (!requests.hasFailedToRestore(staged.getLast())) {
          throw e;
        }
        console.progress("the server did not take the dump; bringing its data back");
        requests.restore(staged.getFirst());
        throw notImported(e.getMessage(), e);
      }
      console.answer(
          () ->
              "%s of %s is imported; backup %s has what it held before"
                  .formatted(reference.engine().word(), reference.agent(), staged.getFirst()),
          Map.of("previous", staged.getFirst(), "imported", staged.getLast()));
    }
  }

  /** Returns the names of two new backups: the present data, and the dump's. */
  private List<String> stage(DatabaseRequests requests, boolean piped, Console console) {
    try (var in = piped ? System.in : Files.newInputStream(file);
        var pod = requests.tools()) {
      var shell = pod.await(console, reference.timeout());
      console.progress("sending the dump and trying it");
      var answer = new ByteArrayOutputStream();
      shell.pipe(DatabaseRequests.tool("stage", List.of()), out -> DumpFile.send(in, out), answer);
      var names = answer.toString(UTF_8).lines().toList();
      console.progress(
          "the dump loads. To undo the import: mandala database restore %s %s --project %s --from %s"
              .formatted(
                  reference.agent(),
                  reference.engine().word(),
                  reference.project(),
                  names.getFirst()));
      return names;
    } catch (IOException e) {
      throw notImported(e instanceof EOFException ? "the file is cut off" : e.getMessage(), e);
    }
  }

  private Failure notImported(String why, Exception cause) {
    return new Failure(
        "%s was not imported, and the database is as it was: %s".formatted(file, why), cause);
  }
}
