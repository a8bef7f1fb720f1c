package network.mandala.source.detect.variable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Origin;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ProjectNames;
import network.mandala.source.detect.Source;

/** Tells the main program its public address, where its files leave that to the reader. */
public final class OwnAddresses {
  private static final Pattern NAME =
      Pattern.compile(
          "(?:NEXT_PUBLIC_)?(?:(\\w{1,40}?)_{1,2})??((?:(?:BASE|APP|WEB|WEBAPP|SITE|ROOT|PUBLIC|EXTERNAL|FRONTEND|NEXTAUTH|BETTER_AUTH)_?)?(?:URL|ORIGIN|DOMAIN))");

  /** Without a value to go by, BASE_URL may as well be a path, or another system's address. */
  private static final Pattern UNMISTAKABLE =
      Pattern.compile(
          "(NEXT_PUBLIC_)?((APP|WEBAPP|SITE|ROOT|NEXTAUTH|BETTER_AUTH)_URL|URL|ORIGIN)|NEXT_PUBLIC_BASE_URL|PUBLIC_ORIGIN");

  private static final Pattern MADE_UP =
      Pattern.compile(
          "(?i)(https?://)?(?=[^/]{0,100}(?:<|(?<![\\w-])(?:example\\b|your(?:[._-]|domain|app|company|site|host|server)|(?:my-?)?domain\\.)))[^/]++/?");
  private static final Pattern AUTH_JS = Pattern.compile("\"next-auth\"\\s{0,9}:");

  private OwnAddresses() {}

  public static Facts set(Source source, Facts facts) {
    var main = facts.main();
    if (!source.hasThirdRules() || !main.isPublished() || main.isWorker()) {
      return facts;
    }
    var names = ProjectNames.of(source);
    var shown = new TreeMap<>(ExampleFiles.of(source, main).values());
    shown.putAll(main.environment());
    // A bare URL is the program's own only beside a PORT: a bot or a scraper means another one.
    if (!shown.containsKey("PORT")) {
      shown.keySet().removeAll(List.of("URL", "DOMAIN", "BASE_URL"));
    }
    var found = new TreeMap<String, Found<String>>();
    // In an example, SHOP_URL may be the server that a client named after it calls.
    shown.forEach(
        (name, value) ->
            inPlaceOf(
                    main.environment().containsKey(name) || listsOwnHosts(names, name)
                        ? names
                        : new ProjectNames(Set.of()),
                    name,
                    value.value())
                .filter(_ -> value.origin() != Origin.STATED)
                .ifPresent(address -> found.put(name, Found.guessed(address, value.from()))));
    // Auth.js trusts no Host header in production.
    if (main.isBuilt()
        && source.filesOf(main).text("package.json").filter(AUTH_JS.asPredicate()).isPresent()) {
      Map.of("NEXTAUTH_URL", Facts.reference("MANDALA_ORIGIN"), "AUTH_TRUST_HOST", "true")
          .forEach(
              (name, value) -> {
                if (main.variable(name).isEmpty()) {
                  found.put(name, Found.guessed(value, "next-auth in package.json"));
                }
              });
    }
    return facts.withMain(edit -> edit.environment.putAll(found));
  }

  /** Returns the reference for a variable that holds the program's address, and has no real one. */
  public static Optional<String> inPlaceOf(ProjectNames names, String name, String value) {
    if (listsOwnHosts(names, name) && MADE_UP.matcher(value).matches()) {
      return Optional.of("*");
    }
    var parts = NAME.matcher(name);
    boolean isOwn = parts.matches() && (parts.group(1) == null || names.has(parts.group(1)));
    if (!isOwn
        || !(value.isBlank() ? UNMISTAKABLE.matcher(name) : MADE_UP.matcher(value)).matches()) {
      return Optional.empty();
    }
    return Optional.of(
        Facts.reference(
            name.endsWith("DOMAIN") && !value.contains("://") ? "MANDALA_HOST" : "MANDALA_ORIGIN"));
  }

  /** With another prefix, the list may limit where the program calls. */
  public static boolean listsOwnHosts(ProjectNames names, String name) {
    return name.matches("(DJANGO_)?ALLOWED_HOSTS")
        || (name.endsWith("_ALLOWED_HOSTS") && names.has(name.replace("_ALLOWED_HOSTS", "")));
  }
}
