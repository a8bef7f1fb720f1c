package network.mandala.source.detect.compiled;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.source.SourceFiles;

/**
 * What a Gemfile and its lock file say.
 *
 * @param file the name of the Gemfile; empty: there is none
 */
record Gems(Optional<String> file, String text, String lock) {
  private static final Pattern VERSION =
      Pattern.compile("(?m)^\\s*ruby\\s*\\(?\\s*['\"][^'\"\\d]*(\\d[\\d.]*)");
  private static final Pattern LOCKED_VERSION =
      Pattern.compile("RUBY VERSION\\s+ruby (\\d+\\.\\d+\\.\\d+)");

  static Gems of(SourceFiles files) {
    var file = files.first("Gemfile", "gems.rb");
    String lock = files.first("Gemfile.lock", "gems.locked").flatMap(files::text).orElse("");
    return new Gems(
        file, file.flatMap(files::text).orElse("").replaceAll("(?m)^\\s*#.*$", ""), lock);
  }

  /** Whether one of these is installed, also because another one needs it. */
  boolean has(String... names) {
    return Stream.of(names)
        .anyMatch(
            name ->
                Pattern.compile("\\bgem\\s*\\(?\\s*['\"]" + name + "['\"]").matcher(text).find()
                    || Pattern.compile("(?m)^ {4}" + name + " \\(").matcher(lock).find());
  }

  /** An image has one patch of each version, which is seldom the one that is named. */
  boolean namesVersion() {
    return Pattern.compile("(?m)^\\s*ruby[\\s(]").matcher(text).find();
  }

  Optional<Found<String>> version() {
    var named = VERSION.matcher(text);
    if (named.find()) {
      return Optional.of(new Found<>(named.group(1), file.orElseThrow()));
    }
    var locked = LOCKED_VERSION.matcher(lock);
    return locked.find()
        ? Optional.of(new Found<>(locked.group(1), file.orElse("Gemfile") + ".lock"))
        : Optional.empty();
  }
}
