package network.mandala.source.detect.host;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.source.SourceFiles;

/** The file in which programs name their processes, one to a line. */
final class Procfile {
  private static final String NAME = "Procfile";
  private static final String RELEASE = "release";
  private static final Pattern LINE = Pattern.compile("\\s*([A-Za-z0-9_-]+)\\s*:\\s*(\\S.*)");

  private Procfile() {}

  /** As it is spelled in the folder; the usual spelling is the one that other hosts read. */
  static Optional<String> find(SourceFiles files) {
    return files
        .atTop()
        .filter(file -> file.strip().toLowerCase(Locale.ROOT).matches("procfile(\\.txt)?"))
        .min(Comparator.comparing(file -> !file.equals(NAME)));
  }

  static HostFacts read(String text, String from) {
    var commands = commands(text);
    var facts = new FactsBuilder(from);
    String release = commands.remove(RELEASE);
    if (release != null) {
      facts.release(release);
    } else if (commands.isEmpty() && onlyLine(text).isPresent()) {
      facts.web(onlyLine(text).get());
    } else if (commands.isEmpty()) {
      facts.note(from + " has no line such as \"web: COMMAND\", and is not used.");
    }
    return facts.processes(commands).facts();
  }

  /** Some forget the name before the command. */
  private static Optional<String> onlyLine(String text) {
    var lines =
        text.lines().map(String::strip).filter(line -> !line.isEmpty() && line.charAt(0) != '#');
    return Optional.of(lines.toList()).filter(all -> all.size() == 1).map(List::getFirst);
  }

  private static Map<String, String> commands(String text) {
    var commands = new LinkedHashMap<String, String>();
    for (String line : text.split("\n")) {
      var parts = LINE.matcher(line);
      if (parts.matches()) {
        commands.putIfAbsent(parts.group(1).toLowerCase(Locale.ROOT), parts.group(2).strip());
      }
    }
    return commands;
  }
}
