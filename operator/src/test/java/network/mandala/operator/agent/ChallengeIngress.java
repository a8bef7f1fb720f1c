package network.mandala.operator.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import network.mandala.fixtures.StubServer;

/** An ingress controller that passes on only what the Ingresses of Mandala's namespace route. */
record ChallengeIngress(KubernetesClient client, int operatorPort) {

  void serve(HttpExchange call) throws IOException {
    var body = get(call.getRequestHeaders().getFirst("Host"), call.getRequestURI().getPath());
    StubServer.respond(call, body.isPresent() ? 200 : 404, body.orElse("no route"));
  }

  /** The body of a 200 response. The host may have a port. */
  Optional<String> get(String host, String path) throws IOException {
    boolean isRouted =
        client.network().v1().ingresses().inNamespace("mandala-system").list().getItems().stream()
            .flatMap(ingress -> ingress.getSpec().getRules().stream())
            .filter(rule -> rule.getHost().equals(host.split(":", 2)[0]))
            .flatMap(rule -> rule.getHttp().getPaths().stream())
            .anyMatch(route -> matches(route, path));
    if (!isRouted) {
      return Optional.empty();
    }
    // The JDK's clients do not send a Host of the caller's choice.
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), operatorPort)) {
      var request = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return Optional.of(new String(socket.getInputStream().readAllBytes(), US_ASCII))
          .filter(response -> response.startsWith("HTTP/1.1 200"))
          .map(response -> response.split("\r\n\r\n", 2)[1]);
    }
  }

  private static boolean matches(HTTPIngressPath route, String path) {
    return route.getPathType().equals("Exact")
        ? path.equals(route.getPath())
        : path.startsWith(route.getPath());
  }
}
