package network.mandala.cli.database;

import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.terminal.Failure;

/**
 * The steps of an import, and what follows if one fails.
 *
 * @param undo the command that restores a backup, but for that backup's name
 */
record DatabaseImport(Steps steps, String file, String undo, Consumer<String> progress) {

  /** What tools.sh says when the operator can grow the volume, with the name to delete. */
  private static final Pattern CAN_GROW =
      Pattern.compile("grows once this import is deleted: .* ([0-9]{8}T[0-9]{6}Z)'");

  /** What an import asks of the provider. */
  interface Steps {
    /** Sends the dump. */
    Staged stage() throws IOException;

    /** False for standard input. */
    boolean canStageAgain();

    void deleteBackup(String backup);

    /** Returns the notes. */
    List<String> restore(String backup);

    /** False while it may still succeed. */
    boolean hasFailedToRestore(String backup);

    /** Deletes a staged dump, and returns whether its restore has changed the data. */
    boolean discard(String dump) throws IOException;
  }

  /**
   * The names under which the data before the import and the dump can be restored.
   *
   * @param notes what remains to do
   */
  record Staged(String previous, String imported, List<String> notes) {}

  /** The result has the notes of both steps. */
  Staged run() {
    var staged = stage();
    progress.accept(
        "loading the dump. To bring back this database's earlier data: "
            + undo
            + staged.previous());
    try {
      var notes = Stream.concat(staged.notes().stream(), steps.restore(staged.imported()).stream());
      return new Staged(staged.previous(), staged.imported(), notes.distinct().toList());
    } catch (Failure e) {
      throw steps.hasFailedToRestore(staged.imported()) ? afterFailure(staged, e) : e;
    }
  }

  private Staged stage() {
    try {
      return stageWithRoom();
    } catch (IOException e) {
      throw unchanged(e instanceof EOFException ? "the file is cut off" : e.getMessage(), e);
    }
  }

  private Staged stageWithRoom() throws IOException {
    try {
      return steps.stage();
    } catch (IOException e) {
      var canGrow = CAN_GROW.matcher(String.valueOf(e.getMessage()));
      if (!canGrow.find() || !steps.canStageAgain()) {
        throw e;
      }
      progress.accept("the volume of backups is too small; asking for more room");
      steps.deleteBackup(canGrow.group(1));
      return steps.stage();
    }
  }

  /** Going back loses the writes since the import began, so it is done only if it is needed. */
  private Failure afterFailure(Staged staged, Failure failure) {
    try {
      if (!steps.discard(staged.imported())) {
        return unchanged(failure.getMessage(), failure);
      }
      progress.accept("the server took only a part of the dump; bringing its data back");
      steps.restore(staged.previous());
    } catch (IOException | Failure | TenantError e) {
      return new Failure(
          "%s was not imported: %s%nThe database may hold a part of it (%s). To go back: %s%s"
              .formatted(file, failure.getMessage(), e.getMessage(), undo, staged.previous()),
          e);
    }
    return new Failure(
        "%s was not imported, and the database is back at backup %s, without later writes: %s"
            .formatted(file, staged.previous(), failure.getMessage()),
        failure);
  }

  private Failure unchanged(String why, Exception cause) {
    return new Failure(
        "%s was not imported, and the database is as it was: %s".formatted(file, why), cause);
  }
}
