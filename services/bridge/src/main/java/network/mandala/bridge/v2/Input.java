package network.mandala.bridge.v2;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a part of a request into a record, and reports all errors at once. Unknown members are
 * rejected, to catch typos.
 */
abstract class Input<T> {
  private final Class<T> record;
  private final String prefix;
  private final Set<String> known = new TreeSet<>();
  private final Map<String, String> errors = new LinkedHashMap<>();

  /** An error names its member after the {@code prefix}. */
  Input(Class<T> record, String prefix) {
    this.record = record;
    this.prefix = prefix;
  }

  /** Returns the member's value, and tells {@link #wrong} what is wrong with it. */
  abstract Object valueOf(Member member);

  abstract Stream<String> givenNames();

  T read() {
    var result = collect();
    failIfAnythingIsWrong();
    return result;
  }

  /** Reads without failing, for a caller that checks more. A wrong member is null or empty. */
  T collect() {
    return collect(record);
  }

  <R> R collect(Class<R> part) {
    Member.allOf(part).forEach(member -> known.add(member.name()));
    return Member.construct(part, this::valueOf);
  }

  final void wrong(String name, String what) {
    errors.put(prefix + name, what);
  }

  static String oneOf(List<String> words) {
    return "must be one of " + String.join(", ", new TreeSet<>(words));
  }

  /** Refuses the request with 400 and everything that is wrong. */
  void failIfAnythingIsWrong() {
    var hint = known.isEmpty() ? "" : "; allowed: " + String.join(", ", known);
    givenNames()
        .filter(name -> !known.contains(name))
        .forEach(name -> wrong(Problem.shortened(name), "is unknown" + hint));
    if (!errors.isEmpty()) {
      var lines = errors.entrySet().stream().map(error -> error.getKey() + " " + error.getValue());
      throw Problem.of(
          ProblemType.INVALID_REQUEST, lines.collect(Collectors.joining("; ")), errors);
    }
  }
}
