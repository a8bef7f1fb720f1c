package network.mandala.source.detect.build;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.source.DataTable;
import network.mandala.source.SourceFiles;
import network.mandala.text.ShellWords;

/** Finds what the start of an image does that a tenant's pod may not do. */
public final class StartObstacles {
  private static final List<List<String>> PROGRAMS =
      DataTable.rows(StartObstacles.class, "start-obstacles.txt");
  private static final Map<String, Obstacle> KINDS =
      Map.of(
          "fuse",
          new Obstacle(
              "which mounts a FUSE file system, and no pod may do that.",
              "Start the program itself with {COMMAND}, and keep its data with {VOLUME}."),
          "machine",
          new Obstacle(
              "which needs rights on the machine that no tenant gets.",
              "Start the program without it with {COMMAND}."),
          "root",
          new Obstacle(
              "which needs root, and the image runs without root.",
              "If the start fails there, start the program itself with {COMMAND}."));
  private static final Pattern BETWEEN_COMMANDS = Pattern.compile("[;&|(){}\\n]");
  private static final Pattern BEFORE_PROGRAM =
      Pattern.compile("exec|then|else|do|if|!|nohup|env|\\S*(?:tini|dumb-init)|--|\\w+=.*");
  private static final Pattern ASKS_FOR_USER =
      Pattern.compile("\\bid -u\\b|\\$\\{?E?UID\\b|\\bwhoami\\b");
  private static final Pattern STOPS_AT_ERRORS = Pattern.compile("(?m)^(?:set|#!\\S+) -[a-z]*e");
  private static final int MOST_WORDS = 20;

  private StartObstacles() {}

  /**
   * @param text continues a sentence that begins with the agent's name
   * @param remedy with placeholders for options
   */
  public record Obstacle(String text, String remedy) {
    /** A user namespace removes such an obstacle. */
    public boolean needsOnlyRoot() {
      return text.endsWith(KINDS.get("root").text());
    }
  }

  /**
   * At most one of each kind.
   *
   * @param context the files that the image is built from
   * @param start the image's whole command
   */
  public static List<Obstacle> in(SourceFiles context, String start) {
    var texts = new LinkedHashMap<String, String>();
    texts.put("its command", start);
    scripts(context, start).forEach(path -> texts.put(path, context.text(path).orElse("")));
    var found = new LinkedHashMap<String, Obstacle>();
    if (start.equals("/init")) {
      found.put(
          "root",
          new Obstacle(
              "starts with /init of s6-overlay, " + KINDS.get("root").text(),
              KINDS.get("root").remedy()));
    }
    supervisorFiles(context, start).stream()
        .filter(path -> context.text(path).orElse("").contains("\nuser=root"))
        .findFirst()
        .ifPresent(
            path ->
                found.put(
                    "root",
                    new Obstacle(
                        "has user=root in %s, %s".formatted(path, KINDS.get("root").text()),
                        "Remove that line, if the image uses this file.")));
    texts.forEach(
        (where, text) -> {
          var commands = commands(text);
          for (var row : PROGRAMS) {
            var program = row.get(1);
            if (commands.stream().anyMatch(command -> command.startsWith(program + " "))
                && !isHarmless(row, text)) {
              var kind = KINDS.get(row.getFirst());
              found.putIfAbsent(
                  row.getFirst(),
                  new Obstacle(
                      "runs %s in %s, %s".formatted(program, where, kind.text()), kind.remedy()));
            }
          }
        });
    return List.copyOf(found.values());
  }

  /** Returns the file that the command names with its folder, or else all that it may mean. */
  private static List<String> supervisorFiles(SourceFiles context, String start) {
    var all =
        context.paths().stream()
            .filter(path -> start.contains("supervisord") && path.endsWith("supervisord.conf"))
            .toList();
    return all.stream()
        .filter(path -> path.contains("/") && start.contains(path))
        .max(Comparator.comparingInt(String::length))
        .map(List::of)
        .orElse(all);
  }

  /** The shell scripts of the source that a command names, wherever the image has put them. */
  public static List<String> scripts(SourceFiles context, String start) {
    return ShellWords.split(start).stream()
        .limit(MOST_WORDS)
        .flatMap(word -> script(context, word).stream())
        .distinct()
        .toList();
  }

  private static Optional<String> script(SourceFiles context, String word) {
    var name = "/" + word.substring(word.lastIndexOf('/') + 1);
    return context.paths().stream()
        .filter(path -> ("/" + path).endsWith(name))
        .filter(path -> name.endsWith(".sh") || isScript(context.text(path).orElse("")))
        .min(
            Comparator.comparing((String path) -> !word.endsWith(path))
                .thenComparingInt(String::length));
  }

  private static boolean isScript(String text) {
    return text.lines().limit(1).anyMatch(line -> line.matches("#!.{0,40}sh( .*)?"));
  }

  /** A script that asks who runs it is made for both cases, and one may go on after a chown. */
  private static boolean isHarmless(List<String> row, String text) {
    return (row.getFirst().equals("root") && ASKS_FOR_USER.matcher(text).find())
        || (row.get(1).equals("chown")
            && text.startsWith("#!")
            && !STOPS_AT_ERRORS.matcher(text).find());
  }

  /** Each command from its program's name on, without a folder, and with a space at the end. */
  private static List<String> commands(String script) {
    var commands = new ArrayList<String>();
    script
        .lines()
        .filter(line -> !line.strip().startsWith("#") && !line.contains("|| true"))
        .flatMap(BETWEEN_COMMANDS::splitAsStream)
        .forEach(
            part -> {
              var words =
                  ShellWords.split(part).stream()
                      .dropWhile(BEFORE_PROGRAM.asMatchPredicate())
                      .limit(2)
                      .map(word -> word.substring(word.lastIndexOf('/') + 1))
                      .toList();
              commands.add(String.join(" ", words) + " ");
            });
    return commands;
  }
}
