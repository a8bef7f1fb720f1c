package network.mandala.source.detect;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The variables that a person gives.
 *
 * @param variables those that are given in the open
 * @param secrets the names of the others
 */
public record GivenVariables(Map<String, String> variables, List<String> secrets) {
  public boolean gives(String name) {
    return variables.containsKey(name) || secrets.contains(name);
  }

  public Stream<String> names() {
    return Stream.concat(variables.keySet().stream(), secrets.stream()).sorted();
  }
}
