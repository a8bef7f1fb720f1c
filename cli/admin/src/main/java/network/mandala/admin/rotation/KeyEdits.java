package network.mandala.admin.rotation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.runtime.config.KeyHistory;

/** What the steps of rotations do to the data of a Secret. Pure. */
final class KeyEdits {
  static final String KEY = "key";

  static final String PASSWORD = "password";
  static final String OLD_PASSWORD = "old-password";
  private static final String SESSION_KEYS = "keys";

  private KeyEdits() {}

  /** Adds the current key and the next to the history. */
  static Map<String, String> announce(Map<String, String> data, String next) {
    var keys = Stream.concat(history(data).stream(), Stream.of(data.get(KEY).strip(), next));
    return with(data, KeyHistory.FIELD, KeyHistory.format(keys.distinct().toList()));
  }

  /** Makes the newest key of the history the current one. */
  static Map<String, String> promote(Map<String, String> data) {
    return with(data, KEY, history(data).getLast());
  }

  /** Adds a session key that only verifies, and drops all but the one that signs. */
  static Map<String, String> addSessionKey(Map<String, String> data, String next) {
    return with(data, SESSION_KEYS, sessionKeys(data).getFirst() + "\n" + next);
  }

  static Map<String, String> swapSessionKeys(Map<String, String> data) {
    return with(data, SESSION_KEYS, String.join("\n", sessionKeys(data).reversed()));
  }

  static Map<String, String> dropOldSessionKeys(Map<String, String> data) {
    return with(data, SESSION_KEYS, sessionKeys(data).getFirst());
  }

  static Map<String, String> replacePassword(Map<String, String> data, String next) {
    return with(with(data, OLD_PASSWORD, data.get(PASSWORD)), PASSWORD, next);
  }

  static Map<String, String> with(Map<String, String> data, String name, String value) {
    var changed = new TreeMap<>(data);
    changed.put(name, value);
    return changed;
  }

  static Map<String, String> without(Map<String, String> data, String name) {
    var changed = new TreeMap<>(data);
    changed.remove(name);
    return changed;
  }

  private static List<String> history(Map<String, String> data) {
    return KeyHistory.parse(data.getOrDefault(KeyHistory.FIELD, ""));
  }

  private static List<String> sessionKeys(Map<String, String> data) {
    return data.getOrDefault(SESSION_KEYS, "")
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
