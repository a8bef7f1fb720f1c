package network.mandala.source.detect.node;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Whether others can reach a program: many listen for their own machine alone. */
final class ListeningAddress {
  private static final String ALL = "0.0.0.0";
  private static final Pattern READS_HOST =
      Pattern.compile(
          "\\benv\\s*(\\.|\\[\\s*['\"])HOST\\b|\\bHOST\\b[^;=]*\\}\\s*=\\s*process\\.env");
  private static final Pattern LOCAL =
      Pattern.compile("\\.listen\\([^;]*?['\"](localhost|127\\.0\\.0\\.1)['\"]");
  private static final Pattern LISTENS = Pattern.compile("\\.listen\\(([^;]*?)\\)");

  private ListeningAddress() {}

  /** Variables that make it listen for all. */
  static Map<String, String> environment(Project project) {
    var variables = new TreeMap<String, String>();
    if (SourceCode.contains(project, READS_HOST)) {
      variables.put("HOST", ALL);
    }
    if (project.json().dependsOn("fastify-cli")) {
      variables.put("FASTIFY_ADDRESS", ALL);
    }
    return variables;
  }

  /** What its owner has to change, when no variable does it. */
  static Optional<String> note(Project project, String command) {
    var file = StartFile.of(project, command);
    String text = file.flatMap(project.files()::text).map(SourceText::withoutComments).orElse("");
    var listens = LISTENS.matcher(text);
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
                    .formatted(name, ALL));
  }
}
