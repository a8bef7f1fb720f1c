package network.mandala.mesh.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Set;
import network.mandala.mesh.message.Message;
import org.junit.jupiter.api.Test;

class RoutesTest {
  private static Message.Endpoint endpoint(String name) {
    return new Message.Endpoint("app", URI.create("http://" + name + ".example"), name);
  }

  @Test
  void anotherMachineGetsATurnForEachInstanceAndItsRequestsSpreadEvenlyHere() {
    var routes = new Routes();
    routes.replace(
        List.of(
            Backend.direct(endpoint("a")),
            Backend.direct(endpoint("b")),
            Backend.indirect(endpoint("x"), 2)),
        Set.of());
    var byHops = List.of(new StringBuilder(), new StringBuilder());

    for (int i = 0; i < 16; i++) {
      byHops
          .get(i % 2)
          .append(routes.acquire("app", i % 2, List.of()).orElseThrow().endpoint().nodeId());
    }

    assertThat(byHops).map(StringBuilder::toString).containsExactly("abxxabxx", "abababab");
  }
}
