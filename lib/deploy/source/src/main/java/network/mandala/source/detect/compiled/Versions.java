package network.mandala.source.detect.compiled;

import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;

/** Finds the image for the version that a program asks for. */
final class Versions {
  private static final Pattern NUMBERS = Pattern.compile("(\\d{1,6})(?:\\.(\\d{1,6}))?");

  private Versions() {}

  /**
   * The oldest version that is not older than the wanted one: it runs what was written for that.
   *
   * @param wanted as people write it: {@code 3.2.1}, {@code ~> 3.2}, {@code 17.0.2-tem}
   */
  static Found<String> notOlder(Language language, Optional<Found<String>> wanted) {
    if (wanted.isEmpty() || !NUMBERS.matcher(wanted.get().value()).find()) {
      return new Found<>(language.usualVersion(), Found.DEFAULT);
    }
    String asked = wanted.get().value();
    var versions = language.versions();
    boolean oneNumber = versions.getFirst().indexOf('.') < 0;
    int least = number(asked, oneNumber);
    return versions.stream()
        .filter(version -> number(version, oneNumber) >= least)
        .findFirst()
        .map(version -> new Found<>(version, wanted.get().from()))
        .orElseThrow(
            () ->
                PlanRefused.noVersion(
                    "%s asks for %s %s. The newest here is %s: set {VERSION}.",
                    wanted.get().from(), language.title(), asked, versions.getLast()));
  }

  private static int number(String text, boolean oneNumber) {
    var numbers = NUMBERS.matcher(text);
    if (!numbers.find()) {
      return 0;
    }
    // Until Java 8 the version was written as 1.8.
    int first = Integer.parseInt(numbers.group(1));
    int second = numbers.group(2) == null ? 0 : Integer.parseInt(numbers.group(2));
    if (oneNumber) {
      return first == 1 ? second : first;
    }
    return first * 1000 + second;
  }
}
