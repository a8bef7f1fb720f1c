package network.mandala.source.override;

import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Notice;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ProgramText;
import network.mandala.source.detect.variable.SecretPurpose;

/** Warns of the repository's secrets that no variable of the plan can replace. */
public final class FixedSecrets {
  private static final Pattern SETTINGS =
      Pattern.compile("(?i)setting|config|application|(^|/)(app|main|server|index)\\.\\w+$");

  /** A line such as SECRET_KEY = "abc" in code, or jwt-secret: abc in a file of settings. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?:(?:export|const|let|var) ){0,2}(?:\\w+\\.config\\[)?[\"']?([\\w.-]{6,60}+)[\"']?]?(?:: ?str)? ?[:=] ?"
              + "([\"']?)((?![$<{%\\[~])[^\\s\"']{4,200}+)\\2[,;]?(?: +(?:#|//).*)?");

  private static final Pattern SECTION = Pattern.compile("(?m)^(?=\\w)");
  private static final Pattern GUARD = Pattern.compile("(?i).*(secret|jwt|admin|encryption).*");

  private FixedSecrets() {}

  public static Facts warn(Application application, Facts facts) {
    var result = facts.toBuilder();
    var inCode = new TreeSet<String>();
    var inDotenv = new TreeSet<String>();
    for (var service : facts.services()) {
      if (service.isBuilt() && service.isReachable()) {
        Predicate<String> isOpen =
            name ->
                !application.given().gives(name)
                    && !service.environment().containsKey(name)
                    && !service.generated().containsKey(name);
        ProgramText.of(application, service)
            .texts()
            .forEach(
                (path, text) ->
                    assigned(path, text)
                        .filter(isOpen)
                        .forEach(name -> inCode.add(name + " (" + path + ")")));
        application
            .dotenv(SourcePaths.resolve(service.directory().value(), ".env"), _ -> {})
            .forEach(
                (name, value) -> {
                  if (!value.isBlank() && SecretPurpose.ofName(name).isOwn() && isOpen.test(name)) {
                    inDotenv.add(name);
                  }
                });
      }
    }
    if (!inCode.isEmpty()) {
      result.notices.add(
          Notice.warning(
              "Everybody who reads the repository knows the values of %s."
                  .formatted(Notice.listed(List.copyOf(inCode))),
              "If the program uses one, let it read a variable, and give that with {SECRET}."));
    }
    if (!inDotenv.isEmpty()) {
      result.notices.add(
          Notice.warning(
              ".env has values for %s. A folder's push leaves that file out, and in a repository its readers know them."
                  .formatted(Notice.listed(List.copyOf(inDotenv))),
              "Give your own with {SECRET}."));
    }
    return result.build();
  }

  /** A file of settings may have a section for each environment, as those of Rails do. */
  private static Stream<String> inProduction(String path, String text) {
    return path.matches(".*\\.ya?ml")
        ? SECTION
            .splitAsStream(text)
            .filter(section -> !section.startsWith("development:") && !section.startsWith("test:"))
            .flatMap(String::lines)
        : text.lines();
  }

  /** In code, only what stands in quotes is a value. One that repeats its name is only a name. */
  private static Stream<String> assigned(String path, String text) {
    boolean isData = path.matches(".*\\.(ya?ml|properties)");
    return (SETTINGS.matcher(path).find() && !path.matches(".*(locale|i18n|lang).*")
            ? inProduction(path, text)
            : Stream.<String>empty())
        .map(line -> ASSIGNMENT.matcher(line.strip()))
        .filter(Matcher::matches)
        .filter(line -> isData || !line.group(2).isEmpty())
        .filter(
            line ->
                GUARD.matcher(line.group(1)).matches()
                    && !line.group(1).equalsIgnoreCase(line.group(3)))
        .filter(
            line ->
                SecretPurpose.of(line.group(1), line.group(3), SecretPurpose.Surroundings.NONE)
                    .isOwn())
        .map(line -> line.group(1));
  }
}
