package network.mandala.source.detect;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names that a source goes by. They tell its own images from those of other projects. */
public record ProjectNames(Set<String> names) {
  private static final Pattern PACKAGE_NAME =
      Pattern.compile(
          "(?m)(?:\"name\"\\s*:\\s*\"|^[ \\t]*name\\s*=\\s*[\"']|^module )([\\w@./-]{1,200})");
  private static final Pattern TITLE =
      Pattern.compile("(?m)(?:^# |<h1[^>]{0,80}>)([^\\n<\\[:]{0,80})");
  private static final Pattern REPOSITORY =
      Pattern.compile("github\\.com/(?!user-attachments|sponsors|orgs)[\\w-]{1,40}/([\\w-]{1,80})");

  /** A README links to its own repository again and again, and to others once or twice. */
  private static final int LEAST_LINKS = 3;

  private static final String EDITION =
      "server|app|web|core|ce|oss|community|standalone|docker|aio|allinone";

  /** Includes the owners and scopes of its packages. */
  public static ProjectNames of(Source source) {
    return of(source, name -> Stream.of(name.split("/")));
  }

  /** A document may also show the server that this program calls, which has the same owner. */
  public static ProjectNames withoutOwners(Source source) {
    return of(
        source,
        name -> {
          var last = Engine.imageName(name);
          return Stream.of(
              last.matches(EDITION + "|root|monorepo") && name.contains("/")
                  ? owner(name.replace("@", ""))
                  : last);
        });
  }

  private static ProjectNames of(Source source, Function<String, Stream<String>> parts) {
    var files = source.ownFiles();
    var ofPackages =
        PACKAGE_NAME
            .matcher(Engine.packageLists(files) + "\n" + files.text("setup.py").orElse(""))
            .results()
            .map(name -> name.group(1).replaceFirst("/v\\d+$", ""))
            .flatMap(parts)
            .flatMap(name -> Stream.of(name, name.replaceFirst("\\..*", "")));
    return new ProjectNames(
        Stream.concat(ofPackages, ofReadme(source.hasThirdRules() ? readme(source) : ""))
            .map(ProjectNames::plain)
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toSet()));
  }

  /** Returns an empty text if the folder has no README. */
  public static String readme(Source source) {
    return source
        .find("README.md", "readme.md", "Readme.md", "README.rst", ".github/README.md")
        .flatMap(source.files()::text)
        .orElse("");
  }

  private static Stream<String> ofReadme(String text) {
    var links =
        REPOSITORY
            .matcher(text)
            .results()
            .collect(
                Collectors.groupingBy(link -> link.group(1), TreeMap::new, Collectors.counting()));
    return Stream.concat(
            TITLE
                .matcher(text)
                .results()
                .limit(1)
                .map(title -> title.group(1).replaceAll("[^\\w.-]", "")),
            links.entrySet().stream()
                .filter(link -> link.getValue() >= LEAST_LINKS)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .filter(name -> isOwnRepository(text, name))
                .stream())
        .filter(name -> !isKnown(name.toLowerCase(Locale.ROOT)));
  }

  /** A README shows the badges, the license or the clone command only of its own repository. */
  private static boolean isOwnRepository(String readme, String name) {
    return Pattern.compile(
            "(?:git clone |shields\\.io/github/)\\S{1,100}/%1$s(?![\\w-])|/%1$s/(?:actions|workflows|stargazers|graphs|blob/\\w{1,20}/LICENSE)"
                .formatted(name))
        .matcher(readme)
        .find();
  }

  public boolean has(String name) {
    return names.contains(plain(name));
  }

  /** Whether the image is the whole program, as acme/shop and shop/server are for shop. */
  public boolean isProgram(String image) {
    var name = plain(Engine.imageName(image));
    return has(name)
        || (!isKnown(image)
            && (has(name.replaceFirst("(" + EDITION + ")$", ""))
                || (name.matches(EDITION) && has(owner(image)))));
  }

  /** Whether the image is at least a part of the program, as acme/shop-api is for shop. */
  public boolean isPart(String image) {
    return isProgram(image)
        || (!isKnown(image)
            && (has(owner(image)) || has(Engine.imageName(image).replaceFirst("[-_][^-_]*$", ""))));
  }

  private static boolean isKnown(String image) {
    return Engine.ofImage(image).isPresent()
        || KnownImages.isBacking(image)
        || KnownImages.isBase(image)
        || KnownImages.isProxy(image);
  }

  private static String owner(String image) {
    return Engine.imageName(image.substring(0, Math.max(0, image.lastIndexOf('/'))));
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_@]", "");
  }
}
