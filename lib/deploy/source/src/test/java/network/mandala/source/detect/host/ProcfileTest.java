package network.mandala.source.detect.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import network.mandala.plan.Process;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcfileTest {
  private static List<Process> processes(String text) {
    return HostFiles.read(FilesOf.of("Procfile", text)).processes();
  }

  @Test
  void theWebProcessComesFirstAndAloneListens() {
    assertThat(processes("worker: python jobs.py\nweb: gunicorn shop:app\nclock: python clock.py"))
        .containsExactly(
            new Process("web", "gunicorn shop:app", true, "Procfile"),
            new Process("worker", "python jobs.py", false, "Procfile"),
            new Process("clock", "python clock.py", false, "Procfile"));
  }

  @Test
  void aFolderMayHaveAWorkerOnly() {
    assertThat(processes("worker: node bot.js"))
        .containsExactly(new Process("worker", "node bot.js", false, "Procfile"));
  }

  @Test
  void aProcessOfAnotherNameListensWhenItIsGivenThePort() {
    assertThat(processes("bot: ./bot\napi: uvicorn main:app --port ${PORT:-8000}"))
        .extracting(Process::name, Process::listens)
        .containsExactly(tuple("api", true), tuple("bot", false));
  }

  @Test
  void commentsEmptyLinesAndColonsInCommandsAreNoTrouble() {
    assertThat(processes("# how it runs\n\n  web : uvicorn main:app --log a: b  \nnothing\n"))
        .containsExactly(new Process("web", "uvicorn main:app --log a: b", true, "Procfile"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Procfile ", "procfile", "PROCFILE", "Procfile.txt"})
  void oddSpellingsOfTheNameCount(String name) {
    assertThat(HostFiles.read(FilesOf.of(name, "web: ./run")).processes())
        .containsExactly(new Process("web", "./run", true, name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "./migrate          | ./serve          | ./migrate && exec ./serve",
        "./migrate          | MODE=live ./serve | ./migrate && exec env MODE=live ./serve",
        "./migrate          | cd api && ./serve | ./migrate && cd api && ./serve",
        "./a; ./b           | ./serve          | (./a; ./b) && exec ./serve",
        "./migrate # tables | ./serve          | ./migrate && exec ./serve",
      })
  void theReleaseCommandRunsBeforeTheProgram(String release, String web, String command) {
    assertThat(processes("release: " + release + "\nweb: " + web))
        .containsExactly(new Process("web", command, true, "Procfile"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "npm install && npm start                       | npm start",
        "pip install -r requirements.txt && python a.py | python a.py",
        "bundle install; bundle exec puma               | bundle exec puma",
        "cd api && npm install && npm start             | cd api && npm install && npm start",
      })
  void aStartDoesNotInstallAgain(String command, String start) {
    assertThat(processes("web: " + command))
        .containsExactly(new Process("web", start, true, "Procfile"));
  }

  @Test
  void aSingleCommandWithoutANameIsTheProgram() {
    assertThat(processes("# start\ngunicorn tides:app\n"))
        .containsExactly(new Process("web", "gunicorn tides:app", true, "Procfile"));
    assertThat(processes("gunicorn tides:app\npython mail.py")).isEmpty();
  }
}
