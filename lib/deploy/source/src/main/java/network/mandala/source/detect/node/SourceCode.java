package network.mandala.source.detect.node;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The JavaScript and TypeScript of a program, without its tests and configuration. */
final class SourceCode {
  private static final Pattern FILE =
      Pattern.compile(
          "(?!.*\\.(config|test|spec|d|stories|min)\\.\\w+$).*\\.([cm]?[jt]s|[jt]sx)|(.*/)?bin/[\\w-]+");
  private static final Pattern ASIDE =
      Pattern.compile(
          "(.*/)?(tests?|__tests__|e2e|docs|examples?|public|static|cypress|\\.\\w+)/.*");
  private static final Pattern LISTENS =
      Pattern.compile("\\.listen\\(|\\bcreateServer\\(|\\bserve\\(|new\\s+\\w*Server\\(");

  private SourceCode() {}

  static Stream<String> of(Project project) {
    return project.files().paths().stream()
        .filter(path -> FILE.matcher(path).matches() && !ASIDE.matcher(path).matches())
        .flatMap(path -> project.files().text(path).stream())
        .map(SourceText::withoutComments);
  }

  static boolean contains(Project project, Pattern pattern) {
    return of(project).anyMatch(text -> pattern.matcher(text).find());
  }

  static boolean listens(String text) {
    return LISTENS.matcher(SourceText.withoutComments(text)).find();
  }

  /** Whether any file of it waits for connections. */
  static boolean listens(Project project) {
    return contains(project, LISTENS);
  }
}
