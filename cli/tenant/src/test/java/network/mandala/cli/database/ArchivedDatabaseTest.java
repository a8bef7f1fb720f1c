package network.mandala.cli.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.tenant.api.request.Engine;
import network.mandala.terminal.Failure;
import org.junit.jupiter.api.Test;

class ArchivedDatabaseTest {
  private final ArchivedDatabase database =
      new ArchivedDatabase(null, "shop", Engine.MYSQL, null, null);

  @Test
  void aDumpWithoutTablesLeavesANoteAboutEarlierTablesAndItsRoutines() {
    assertThat(database.noteOrThrow(new Failure("it was not imported: the dump has no tables")))
        .contains("shop", "any that it had here stay", "routines or events");
  }

  @Test
  void anyOtherFailureEndsTheImport() {
    var failure = new Failure("MySQL cannot load this dump");

    assertThatThrownBy(() -> database.noteOrThrow(failure)).isSameAs(failure);
  }
}
