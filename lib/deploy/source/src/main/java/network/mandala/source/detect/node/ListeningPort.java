package network.mandala.source.detect.node;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.plan.Found;

/** Where a program listens, whatever PORT says. */
final class ListeningPort {
  private static final Pattern READS_PORT =
      Pattern.compile(
          "\\benv\\b[\\w\\s.?!\\[(\"'`]*(?<!\\w)PORT\\b|\\bPORT\\b[^;=]*\\}\\s*=\\s*(process|Bun)\\.env");
  private static final Pattern LISTENS =
      Pattern.compile(
          "\\.listen\\(\\s*(?:\\{[^}]*?\\bport\\s*:\\s*)?([\\w$]+)"
              + "|\\bserve\\([^;]*?\\bport\\s*:\\s*([\\w$]+)");

  /** What is taken without a variable of another name, which nobody sets. */
  private static final Pattern OTHERWISE =
      Pattern.compile("\\benv\\b[^;\\n]*(?:\\|\\||\\?\\?)\\s*['\"]?(\\d+)\\b");

  private static final Pattern SERVES = Pattern.compile("\\bserve\\(");
  private static final String ALL_ADDRESSES = "0.0.0.0";
  private static final Pattern READS_HOST =
      Pattern.compile(
          "\\benv\\s*(\\.|\\[\\s*['\"])HOST\\b|\\bHOST\\b[^;=]*\\}\\s*=\\s*process\\.env");
  private static final Pattern LOCAL =
      Pattern.compile("\\.listen\\([^;]*?['\"](localhost|127\\.0\\.0\\.1)['\"]");
  private static final Pattern LISTEN_CALL = Pattern.compile("\\.listen\\(([^;]*?)\\)");

  private ListeningPort() {}

  static Optional<Found<Integer>> of(Project project, Found<String> command) {
    var line = CommandLine.parts(command.value()).getLast();
    var option = line.option("-p", "--port").flatMap(ListeningPort::number);
    return option.isPresent()
        ? option.map(port -> new Found<>(port, command.from()))
        : StartFile.of(project, command.value()).flatMap(file -> inFile(project, file));
  }

  private static Optional<Found<Integer>> inFile(Project project, String file) {
    String text = project.files().text(file).map(SourceText::withoutComments).orElse("");
    if (READS_PORT.matcher(text).find()) {
      return Optional.empty();
    }
    Matcher listens = LISTENS.matcher(text);
    if (listens.find()) {
      int group = listens.group(1) == null ? 2 : 1;
      String value = listens.group(group);
      return number(value)
          .or(() -> constant(text, value))
          .or(() -> otherwise(text.substring(listens.start(group)).split("[,;\\n]", 2)[0]))
          .map(port -> new Found<>(port, file));
    }
    if (!SERVES.matcher(text).find()) {
      return Optional.empty();
    }
    // What these take when they are not told.
    return text.contains("Deno.serve")
        ? Optional.of(Found.guessed(8000, file))
        : text.contains("@hono/node-server")
            ? Optional.of(Found.guessed(3000, file))
            : Optional.empty();
  }

  private static Optional<Integer> constant(String text, String name) {
    Matcher named =
        Pattern.compile("\\b" + Pattern.quote(name) + "\\s*(?::\\s*number\\s*)?=\\s*([^;,\\n]+)")
            .matcher(text);
    return named.find()
        ? number(named.group(1).strip()).or(() -> otherwise(named.group(1)))
        : Optional.empty();
  }

  private static Optional<Integer> otherwise(String expression) {
    Matcher found = OTHERWISE.matcher(expression);
    return found.find() ? number(found.group(1)) : Optional.empty();
  }

  private static Optional<Integer> number(String text) {
    return text.matches("[1-9]\\d{0,4}")
        ? Optional.of(Integer.parseInt(text)).filter(port -> port < 65536)
        : Optional.empty();
  }

  /**
   * Returns the variables that make a program listen on all addresses, since many listen only on
   * localhost.
   */
  static Map<String, String> variablesForAllAddresses(Project project) {
    var variables = new TreeMap<String, String>();
    if (SourceCode.contains(project, READS_HOST)) {
      variables.put("HOST", ALL_ADDRESSES);
    }
    if (project.json().dependsOn("fastify-cli")) {
      variables.put("FASTIFY_ADDRESS", ALL_ADDRESSES);
    }
    return variables;
  }

  /** What its owner has to change, when no variable does it. */
  static Optional<String> noteOnLocalhost(Project project, String command) {
    var file = StartFile.of(project, command);
    String text = file.flatMap(project.files()::text).map(SourceText::withoutComments).orElse("");
    var listens = LISTEN_CALL.matcher(text);
    boolean isLocal =
        LOCAL.matcher(text).find()
            || project.json().dependsOn("fastify")
                && !project.json().dependsOn("@nestjs/core", "express")
                && listens.find()
                && !listens.group(1).contains("host")
                && listens.group(1).matches("(?s)\\s*(\\{.*|\\d+.*|\\w+)");
    return file.filter(name -> isLocal)
        .map(
            name ->
                "%s listens on localhost, which delays each start: let it listen on %s."
                    .formatted(name, ALL_ADDRESSES));
  }
}
