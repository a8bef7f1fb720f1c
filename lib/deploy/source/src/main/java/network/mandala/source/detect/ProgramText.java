package network.mandala.source.detect;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.source.SourceFiles;

/**
 * The code and settings of a program, without its tests and examples. Of a large one, these are the
 * files that are likeliest to hold settings.
 *
 * @param texts by path
 */
public record ProgramText(Map<String, String> texts) {
  private static final int MOST_FILES = 1000;
  private static final int MOST_CHARACTERS = 4 << 20;
  private static final int BEFORE_HINT = 150;
  private static final int AFTER_HINT = 350;
  private static final Pattern CODE =
      Pattern.compile(
          "\\.(py|[cm]?[jt]s|go|rb|php|java|kt|cs|rs|exs?|sh|prisma|properties|ya?ml|toml)$|appsettings\\.json$");
  private static final Pattern ASIDE =
      Pattern.compile(
          "(?i)(^|/)(\\.\\w+|_*tests?_*|spec|e2e|docs?|examples?|samples?|scripts|dev|vendor|public|static|dist|helm|charts)/"
              + "|(^|[/._-])(tests?|spec|min|lock|dev|development|compose)[._-]");
  private static final Pattern SETTINGS =
      Pattern.compile("(?i)setting|config|env|auth|database|db|application|schema");

  public ProgramText {
    texts = Collections.unmodifiableMap(new LinkedHashMap<>(texts));
  }

  /** Empty for a service that runs an image. */
  public static ProgramText of(Source source, ServiceFacts service) {
    return new ProgramText(
        service.isBuilt()
            ? source
                .searches()
                .textsByFolder
                .computeIfAbsent(
                    service.directory().value(), folder -> read(source.files().in(folder)))
            : Map.of());
  }

  private static Map<String, String> read(SourceFiles files) {
    var texts = new LinkedHashMap<String, String>();
    long characters = 0;
    for (var path : likeliest(files)) {
      if (characters < MOST_CHARACTERS) {
        texts.put(path, files.text(path).orElse(""));
        characters += texts.get(path).length();
      }
    }
    return texts;
  }

  private static List<String> likeliest(SourceFiles files) {
    return files.paths().stream()
        .filter(path -> CODE.matcher(path).find() && !ASIDE.matcher(path).find())
        .map(path -> Map.entry(rank(path), path))
        .sorted(Map.Entry.comparingByKey())
        .limit(MOST_FILES)
        .map(Map.Entry::getValue)
        .toList();
  }

  private static long rank(String path) {
    return path.chars().filter(c -> c == '/').count() + (SETTINGS.matcher(path).find() ? 0 : 3);
  }

  public boolean mentions(String word) {
    return texts.values().stream().anyMatch(text -> text.contains(word));
  }

  /**
   * Each match, with the file that has it.
   *
   * @param hints only the text around these words is searched, which is much faster
   */
  public Stream<Found<MatchResult>> find(Pattern pattern, String... hints) {
    var matches = new ArrayList<Found<MatchResult>>();
    texts.forEach(
        (path, text) -> {
          var matcher = pattern.matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
          var near = around(text, hints);
          for (int start = near.nextSetBit(0);
              start >= 0;
              start = near.nextSetBit(near.nextClearBit(start))) {
            matcher.region(start, near.nextClearBit(start));
            while (matcher.find()) {
              matches.add(Found.guessed(matcher.toMatchResult(), path));
            }
          }
        });
    return matches.stream();
  }

  private static BitSet around(String text, String... hints) {
    var near = new BitSet();
    for (var hint : hints) {
      for (int at = text.indexOf(hint); at >= 0; at = text.indexOf(hint, at + hint.length())) {
        near.set(Math.max(0, at - BEFORE_HINT), Math.min(text.length(), at + AFTER_HINT));
      }
    }
    return near;
  }
}
