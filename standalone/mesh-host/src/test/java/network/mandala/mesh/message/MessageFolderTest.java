package network.mandala.mesh.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import network.mandala.mesh.log.Log;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageFolderTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Message BUDGET = new Message.Budget("billing", 3, 500, 256);

  @TempDir private Path folder;
  private final List<String> printed = new ArrayList<>();
  private MessageFolder messages;

  @BeforeEach
  void open() {
    var clock = Clock.fixed(NOW, ZoneOffset.UTC);
    messages = new MessageFolder(folder, new Log(printed::add, clock), clock);
  }

  private void save(String name, Object content, long secondsFromNow) throws IOException {
    var file = Files.writeString(folder.resolve(name), content.toString());
    Files.setLastModifiedTime(file, FileTime.from(NOW.plusSeconds(secondsFromNow)));
  }

  @Test
  void aFileThatBreaksIsEmptiedOrIsRenamedForAMomentKeepsWhatItSaid() throws IOException {
    save("a.json", BUDGET.json(), -9);
    var before = messages.load();

    for (var content : List.of("{", "", " ".repeat(70_000))) {
      save("a.json", content, -5);
      assertThat(messages.load()).isEqualTo(before).isEqualTo(messages.load()).hasSize(1);
    }
    Files.delete(folder.resolve("a.json"));

    assertThat(messages.load()).isEqualTo(before);
    assertThat(printed).hasSize(2).last().asString().contains("a.json", "larger than 64 KiB");
  }

  @Test
  void theLatestPlanCountsWithinItsBudgetAndNoneIsFromTheFuture() throws IOException {
    var later = new Message.Plan("billing", "b".repeat(64), 5, 5, 0);
    save("a.json", later.json(), 3600);
    save("b.json", new Message.Plan("billing", "a".repeat(64), 1, 1, 0).json(), -9);
    save("c.json", BUDGET.json(), -9);
    save(".d.json", "an editor's", -1);

    var app = Desired.of(messages.load()).apps().get("billing");

    assertThat(app.plan()).isEqualTo(later);
    assertThat(app.plannedAt()).isEqualTo(NOW);
    assertThat(app.instances()).isEqualTo(3);
    assertThat(printed).isEmpty();
  }
}
