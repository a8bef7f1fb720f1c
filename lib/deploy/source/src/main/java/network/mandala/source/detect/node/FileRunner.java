package network.mandala.source.detect.node;

import java.util.regex.Pattern;
import network.mandala.text.ShellWords;

/** Which program runs a file. */
final class FileRunner {
  private static final Pattern OF_BUN =
      Pattern.compile("\\bBun\\.(serve|file|env|sql|listen)\\b|from\\s+['\"]bun(:\\w+)?['\"]");
  private static final Pattern HANDLER =
      Pattern.compile("\\bexport\\s+default\\b|\\bmodule\\.exports\\s*=");

  private FileRunner() {}

  static String command(Project project, String file) {
    String text = project.files().text(file).map(SourceText::withoutComments).orElse("");
    boolean typed = isTyped(file);
    String program;
    if (OF_BUN.matcher(text).find() || typed && project.manager().manager() == PackageManager.BUN) {
      program = "bun";
    } else if (isHandler(project, text)) {
      program = typed ? "tsx " + Programs.DEPENDENCIES_BIN + "srvx --prod" : "srvx --prod";
    } else {
      program = typed ? compiler(project) : "node";
    }
    return program + " " + ShellWords.quote(file);
  }

  /** Some hosts take a program that only exports what answers requests, and listen for it. */
  private static boolean isHandler(Project project, String text) {
    return HANDLER.matcher(text).find()
        && project.json().dependsOn("express", "hono", "h3", "elysia")
        && !SourceCode.listens(project);
  }

  private static String compiler(Project project) {
    var json = project.json();
    boolean isModule = json.text("type").filter("module"::equals).isPresent();
    return json.dependsOn("ts-node") && !json.dependsOn("tsx") && !isModule ? "ts-node" : "tsx";
  }

  static boolean isTyped(String file) {
    return file.matches(".*\\.([cm]?ts|tsx|jsx)");
  }
}
