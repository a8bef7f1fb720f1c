package network.mandala.access;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.PathPrice;

/**
 * Finds the entry of a policy that covers a path. The path reaches the program unchanged, and
 * frameworks read paths differently, so the dearest reading counts.
 */
final class PathRules {
  /** What a path that only members may call is compared as. */
  private static final long MEMBERS_ONLY = 1;

  /** After decoding: what some servers split at or decode again, and what was not UTF-8. */
  private static final Pattern STRUCTURAL = Pattern.compile("[/\\\\;%?#\\p{Cc}\\x{FFFD}]");

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{M}\\p{Cf}]");

  private PathRules() {}

  /**
   * With 0 satoshis, anybody may call. For an agent of members, any other number means only them.
   *
   * @param path as it was sent, from its first slash and without the query
   */
  static PathPrice find(AccessPolicy policy, String path) {
    var listed = listed(policy);
    var found = new PathPrice("/", unlisted(policy));
    if (listed.isEmpty()) {
      return found;
    }
    var literal = segments(path);
    var lenient = folded(literal);
    if (lenient.contains("")) {
      return listed.stream().reduce(found, PathRules::dearer);
    }
    int depth = -1;
    for (var entry : listed) {
      var prefix = segments(entry.path());
      if (prefix.size() > depth && startsWith(literal, prefix)) {
        found = entry;
        depth = prefix.size();
      }
    }
    for (var entry : listed) {
      var prefix = folded(segments(entry.path()));
      if (prefix.size() >= depth && startsWith(lenient, prefix)) {
        found = dearer(found, entry);
      }
    }
    return found;
  }

  private static List<PathPrice> listed(AccessPolicy policy) {
    var listed = new ArrayList<PathPrice>();
    policy.openPaths().forEach(path -> listed.add(new PathPrice(path, 0L)));
    if (policy.access() == Access.PUBLIC && policy.price() != null) {
      listed.addAll(policy.price().paths());
    }
    return listed;
  }

  private static long unlisted(AccessPolicy policy) {
    if (policy.access() != Access.PUBLIC) {
      return MEMBERS_ONLY;
    }
    var price = policy.price();
    return price == null || price.satoshis() == null ? 0 : price.satoshis();
  }

  private static PathPrice dearer(PathPrice first, PathPrice second) {
    return second.satoshis() > first.satoshis() ? second : first;
  }

  /** One slash at the end makes no segment. */
  private static List<String> segments(String path) {
    var all = List.of(path.split("/", -1));
    return all.subList(1, all.getLast().isEmpty() ? all.size() - 1 : all.size());
  }

  private static boolean startsWith(List<String> path, List<String> prefix) {
    return prefix.size() <= path.size() && path.subList(0, prefix.size()).equals(prefix);
  }

  private static List<String> folded(List<String> segments) {
    return segments.stream().map(PathRules::folded).toList();
  }

  /**
   * A segment as the most lenient server reads it: decoded, and without case, accents, surrounding
   * spaces and final dots. Empty if it could lead anywhere.
   */
  private static String folded(String segment) {
    if (segment.chars().anyMatch(c -> c > '~')) {
      return "";
    }
    String text;
    try {
      text = URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return "";
    }
    text = INVISIBLE.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD)).replaceAll("");
    if (STRUCTURAL.matcher(text).find()) {
      return "";
    }
    int end = text.length();
    while (end > 0
        && (text.charAt(end - 1) == '.' || Character.isWhitespace(text.charAt(end - 1)))) {
      end--;
    }
    return text.substring(0, end).strip().toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
  }
}
