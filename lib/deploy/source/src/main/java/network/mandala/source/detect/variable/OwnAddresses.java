package network.mandala.source.detect.variable;

import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.ProjectNames;

/** Recognizes the variables that hold a program's own public address. */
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

  private OwnAddresses() {}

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
