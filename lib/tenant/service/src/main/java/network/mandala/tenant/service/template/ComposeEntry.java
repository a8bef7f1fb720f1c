package network.mandala.tenant.service.template;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.source.planfile.PlanFile;
import network.mandala.tenant.api.view.TemplateContent;
import network.mandala.tenant.api.view.TemplateView;
import network.mandala.text.PlainText;

/**
 * One Compose file that describes itself in the comments at its top, as Coolify's templates do. A
 * stranger may have written it, so it chooses no file's name and no access.
 */
public final class ComposeEntry implements CatalogEntry {
  private static final String FILE = "compose.yaml";

  /** It goes into a plan file, because an option would not outlast the first push. */
  private static final String CLOSED =
      """
      # It is closed to the public, until you choose otherwise with 'mandala agent access'.
      firstAccess: members
      """;

  private static final Pattern HEADER = Pattern.compile("#\\s*+([A-Za-z]++):(.*)");
  private static final Pattern LINK = Pattern.compile("https://[!-~]{1,292}");
  private static final Pattern DENIAL = Pattern.compile("(?i)(no|not|never|false)\\b");
  private static final int MAX_WORD = 60;
  private static final int MAX_SENTENCE = 300;
  private static final int MAX_TAGS = 20;

  private final Map<String, String> header;
  private final TemplateContent content;

  private ComposeEntry(String name, String text, Map<String, String> header, Owner owner) {
    this.header = header;
    var link = header.getOrDefault("documentation", "");
    var how = value("started", MAX_SENTENCE, "no");
    boolean started = !DENIAL.matcher(how).lookingAt();
    var view =
        new TemplateView(
            name,
            value("title", MAX_WORD, name),
            value("slogan", MAX_SENTENCE, ""),
            words("category").findFirst().orElse("other"),
            words("tags").limit(MAX_TAGS).toList(),
            LINK.matcher(link).matches() ? link : null,
            owner == Owner.PROVIDER,
            started,
            started ? how : null,
            value("next", MAX_SENTENCE, null));
    content = new TemplateContent(view, text);
  }

  /** Who offers a template. */
  public enum Owner {
    MANDALA,
    PROVIDER
  }

  /** Refuses no text: the planner judges it. */
  public static ComposeEntry of(String name, String text, Owner owner) {
    var header = new HashMap<String, String>();
    text.lines()
        .map(line -> PlainText.line(line).strip())
        .takeWhile(line -> line.isEmpty() || line.startsWith("#") || line.equals("---"))
        .map(HEADER::matcher)
        .forEach(
            line -> {
              if (line.matches() && !line.group(2).isBlank()) {
                header.putIfAbsent(line.group(1).toLowerCase(Locale.ROOT), line.group(2).strip());
              }
            });
    return new ComposeEntry(name, text, header, owner);
  }

  boolean isIgnored() {
    return "true".equalsIgnoreCase(header.get("ignore"));
  }

  private String value(String key, int most, String otherwise) {
    return header.containsKey(key) ? shortened(header.get(key), most) : otherwise;
  }

  private Stream<String> words(String key) {
    return Stream.of(header.getOrDefault(key, "").toLowerCase(Locale.ROOT).split(",", -1))
        .map(word -> shortened(word.strip(), MAX_WORD))
        .filter(word -> !word.isEmpty())
        .distinct();
  }

  private static String shortened(String text, int most) {
    return text.codePointCount(0, text.length()) <= most
        ? text
        : text.substring(0, text.offsetByCodePoints(0, most - 3)) + "...";
  }

  @Override
  public TemplateContent content() {
    return content;
  }

  @Override
  public List<String> writeTo(Path folder) throws IOException {
    Files.createDirectories(folder);
    Files.writeString(folder.resolve(PlanFile.NAME), CLOSED);
    Files.writeString(folder.resolve(FILE), content.compose());
    return List.of(FILE, PlanFile.NAME);
  }
}
