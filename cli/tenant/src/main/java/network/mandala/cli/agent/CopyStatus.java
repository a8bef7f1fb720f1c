package network.mandala.cli.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mandala.cli.connection.FolderLinks.Copy;
import network.mandala.http.Json;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.text.PlainText;

/** Asks the providers of all copies at once, so that a silent one hides no other. */
record CopyStatus(Console console, Duration patience) {
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The status of one agent. */
  record Answer(Supplier<String> text, ObjectNode json) {}

  /**
   * The JSON is that of the first copy that answers, plus {@code copies}. Fails if any does not.
   */
  void show(List<Copy> copies, Function<Copy, Answer> load) {
    var answers = ask(copies, load);
    var json = Json.object();
    var all = Json.array();
    var sections = new ArrayList<String>();
    var silent = new ArrayList<String>();
    for (int i = 0; i < copies.size(); i++) {
      var copy = copies.get(i);
      var answer = answers.get(i);
      var entry =
          all.addObject()
              .put("provider", copy.provider())
              .put("url", copy.url())
              .put("project", copy.project());
      var heading = "At %s (%s):\n".formatted(copy.provider(), copy.options());
      if (answer.state() == Future.State.SUCCESS) {
        entry.set("agent", answer.resultNow().json());
        if (json.isEmpty()) {
          json.setAll(answer.resultNow().json());
        }
        sections.add(heading + answer.resultNow().text().get());
      } else {
        var why =
            answer.isCancelled()
                ? "no answer within %d seconds".formatted(patience.toSeconds())
                : ProviderPush.why(answer.exceptionNow());
        entry.put("error", why);
        sections.add(heading + why);
        silent.add(copy.provider());
      }
    }
    json.set("copies", all);
    console.answer(() -> PlainText.lines(String.join("\n\n", sections)), json);
    if (!silent.isEmpty()) {
      throw new Failure(
          "%d of %d copies gave no status: %s. If a provider is gone for good, run 'mandala providers forget NAME', and remove it from agent-manifest.json if it is listed there"
              .formatted(silent.size(), copies.size(), String.join(", ", silent)));
    }
  }

  private List<Future<Answer>> ask(List<Copy> copies, Function<Copy, Answer> load) {
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      return threads.invokeAll(
          copies.stream().<Callable<Answer>>map(copy -> () -> load.apply(copy)).toList(),
          patience.toMillis(),
          TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted while asking the providers", e);
    } finally {
      // Closing would wait for the silent ones.
      threads.shutdownNow();
    }
  }
}
