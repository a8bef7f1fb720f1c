package network.mandala.operator.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.exception.AcmeServerException;

class RetryScheduleTest {
  @ParameterizedTest
  @CsvSource({
    "500, serverInternal, true",
    "503, serverInternal, true",
    "400, rejectedIdentifier, false",
    "403, unauthorized, false"
  })
  void anAuthoritysOwnErrorIsNoRefusal(int status, String type, boolean isOutage)
      throws IOException {
    var problem = "{\"type\": \"urn:ietf:params:acme:error:%s\"}".formatted(type);
    var authority =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    authority.createContext(
        "/",
        call -> {
          try (call) {
            call.getResponseHeaders().add("Content-Type", "application/problem+json");
            call.sendResponseHeaders(status, problem.length());
            call.getResponseBody().write(problem.getBytes(StandardCharsets.UTF_8));
          }
        });
    authority.start();
    try {
      var session = new Session("http://127.0.0.1:" + authority.getAddress().getPort() + "/dir");

      var error = catchThrowableOfType(AcmeServerException.class, session::getMetadata);

      assertThat(RetrySchedule.isOutage(error)).isEqualTo(isOutage);
    } finally {
      authority.stop(0);
    }
  }
}
