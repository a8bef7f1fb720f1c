package network.mandala.network.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.http.Json;

/** A version of the protocol. Those with the same major number are compatible. */
record Version(int major, int minor, int patch) implements Comparable<Version> {
  static final Version CURRENT = new Version(1, 0, 0);
  static final Version MINIMUM = CURRENT;

  private static final int MAX_NUMBER = 65_535;
  private static final Pattern TEXT = Pattern.compile("(\\d{1,5})\\.(\\d{1,5})\\.(\\d{1,5})");
  private static final Comparator<Version> ORDER =
      Comparator.comparingInt(Version::major)
          .thenComparingInt(Version::minor)
          .thenComparingInt(Version::patch);

  /** Reads {@code "1.0.0"} or {@code {"major":1,"minor":0,"patch":0}}. */
  static Optional<Version> of(JsonNode json) {
    var parts =
        TEXT.matcher(
            json.isObject()
                ? json.path("major") + "." + json.path("minor") + "." + json.path("patch")
                : json.asText());
    if (!parts.matches()) {
      return Optional.empty();
    }
    var version =
        new Version(
            Integer.parseInt(parts.group(1)),
            Integer.parseInt(parts.group(2)),
            Integer.parseInt(parts.group(3)));
    return Math.max(version.major, Math.max(version.minor, version.patch)) <= MAX_NUMBER
        ? Optional.of(version)
        : Optional.empty();
  }

  ObjectNode toJson() {
    return Json.object().put("major", major).put("minor", minor).put("patch", patch);
  }

  @Override
  public int compareTo(Version other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}
