package network.mandala.source.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.plan.ApplicationChoice;
import network.mandala.plan.Deployed;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRequest;
import network.mandala.source.testing.FilesOf;

/**
 * Reads an application from one text. A line {@code -- PATH --} begins a file. {@code -- later PATH
 * --} begins a file that only the later push has, and {@code -- removed PATH --} names one that it
 * lacks. The lines before the first file are comments, or options such as {@code command node
 * a.js}.
 */
final class SampleApplication {
  private final Map<String, String> first = new TreeMap<>();
  private final Map<String, String> later = new TreeMap<>();
  private final Map<String, String> variables = new TreeMap<>();
  private final List<String> secrets = new ArrayList<>();
  private PlanRequest request = PlanRequest.NONE;
  private ApplicationChoice choice = ApplicationChoice.NONE;

  private SampleApplication() {}

  static PlanReport parse(String text) {
    var sample = new SampleApplication();
    for (var part : text.split("(?m)^(?=-- .+ --$)")) {
      if (part.startsWith("-- ")) {
        int end = part.indexOf('\n');
        sample.addFile(part.substring(3, end - 3), part.substring(end + 1));
      } else {
        part.lines().filter(line -> !line.startsWith("#")).forEach(sample::addOption);
      }
    }
    return new PlanReport(
        FilesOf.map(sample.first),
        FilesOf.map(sample.later),
        sample.request,
        new Deployed(false, sample.choice, sample.variables, sample.secrets, List.of()));
  }

  private void addFile(String title, String text) {
    if (title.startsWith("removed ")) {
      later.remove(title.substring("removed ".length()));
    } else if (title.startsWith("later ")) {
      later.put(title.substring("later ".length()), text);
    } else {
      first.put(title, text);
      later.put(title, text);
    }
  }

  private void addOption(String line) {
    var words = line.split(" ", 2);
    var value = words[1];
    switch (words[0]) {
      case "runtime" -> request = request.withLanguage(Language.parse(value).orElseThrow());
      case "command" -> request = request.withCommand(value, "--command");
      case "build" -> request = request.withBuildCommand(value, "--build");
      case "port" ->
          request = request.withPorts(Found.stated(List.of(Integer.valueOf(value)), "--port"));
      case "env" -> variables.put(value.split("=", 2)[0], value.split("=", 2)[1]);
      case "secret" -> secrets.add(value);
      case "choice" -> choice = ApplicationChoice.parse(value).orElseThrow();
      default -> throw new IllegalArgumentException("unknown option: " + line);
    }
  }
}
