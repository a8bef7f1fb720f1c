package network.mandala.access;

import java.util.Arrays;
import java.util.List;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.CallPrice;
import network.mandala.crds.agent.PathPrice;

/** The policies and requests of these tests. */
final class Requests {
  static final AccessPolicy MEMBERS =
      new AccessPolicy("demo", Access.MEMBERS, List.of("/hooks"), null);
  static final AccessPolicy PRICED =
      new AccessPolicy(
          "demo",
          Access.PUBLIC,
          List.of("/hooks", "/dear/docs/"),
          new CallPrice(
              10L,
              List.of(
                  new PathPrice("/cheap", 1L),
                  new PathPrice("/dear", 500L),
                  new PathPrice("/hooks/ask", 70L))));

  private Requests() {}

  /**
   * @param head such as {@code GET /a & origin: x}, with lowercase names
   */
  static AccessRequest request(String head) {
    var lines = head.split(" & ");
    var start = lines[0].split(" ", 2);
    return new AccessRequest(
        start[0],
        start[1],
        "chat.demo.example",
        name ->
            Arrays.stream(lines)
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .toList());
  }
}
