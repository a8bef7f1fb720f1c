package network.mandala.cli.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.service.exec.CommandPipe;

/** Runs the steps of an import in one-off pods and Jobs. */
record ImportRequests(DatabaseRequests requests, Dump dump, boolean canStageAgain)
    implements DatabaseImport.Steps {
  private static final String NOTE = "note: ";

  /** Opens the dump. */
  interface Dump {
    InputStream open() throws IOException;
  }

  /**
   * @param file "-" for standard input
   */
  static ImportRequests of(DatabaseRequests requests, Path file) {
    return file.toString().equals("-")
        ? new ImportRequests(requests, () -> System.in, false)
        : new ImportRequests(requests, () -> Files.newInputStream(file), Files.isRegularFile(file));
  }

  @Override
  public DatabaseImport.Staged stage() throws IOException {
    try (var in = dump.open();
        var pod = requests.tools()) {
      var shell = pod.await(requests.console(), requests.reference().timeout());
      requests.console().progress("sending the dump and checking it");
      var answer = new ByteArrayOutputStream();
      var errors =
          shell.pipe(
              DatabaseRequests.tool("stage", List.of()), out -> DumpFile.send(in, out), answer);
      var names = answer.toString(UTF_8).lines().toList();
      var notes = errors.lines().filter(line -> line.startsWith(NOTE));
      return new DatabaseImport.Staged(
          names.get(names.size() - 2),
          names.getLast(),
          notes.map(line -> line.substring(NOTE.length())).toList());
    }
  }

  @Override
  public void deleteBackup(String backup) {
    requests.deleteBackup(backup);
  }

  @Override
  public List<String> restore(String backup) {
    return requests.restore(backup);
  }

  @Override
  public boolean hasFailedToRestore(String backup) {
    return requests.hasFailedToRestore(backup);
  }

  @Override
  public boolean discard(String dump) throws IOException {
    var answer = new ByteArrayOutputStream();
    try (var pod = requests.tools()) {
      pod.await(requests.console(), requests.reference().timeout())
          .pipe(DatabaseRequests.tool("discard", List.of(dump)), CommandPipe.Input.NONE, answer);
    }
    // An older operator says nothing. Of its restores, only PostgreSQL's is atomic.
    return answer.size() == 0
        ? requests.reference().engine() != Engine.POSTGRES
        : answer.toString(UTF_8).strip().equals("changed");
  }
}
