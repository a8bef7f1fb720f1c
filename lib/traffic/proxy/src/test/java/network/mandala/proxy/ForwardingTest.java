package network.mandala.proxy;

import static network.mandala.proxy.ProxyRig.GET;
import static network.mandala.proxy.ProxyRig.UPGRADE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What passes between a client and an origin, over real connections. */
class ForwardingTest {
  @AutoClose private final ProxyRig rig = new ProxyRig();

  ForwardingTest() throws IOException {}

  @Test
  void aRequestLosesWhatIsForTheConnectionAndKeepsItsFraming() throws IOException {
    rig.send(
        "POST /a?b HTTP/1.1|Host: A.example:8080|Connection: TE, X-Secret, content-length, Host|"
            + "TE: trailers|X-Secret: 1|Keep-Alive: 5|Content-Length: 4||body");

    assertThat(rig.accept().until("body"))
        .isEqualTo(
            "POST /a?b HTTP/1.1|Host: A.example:8080|Content-Length: 4|Connection: close||body");
  }

  @Test
  void aPostThatOffersHttp2KeepsItsBody() throws IOException {
    rig.send(
        "POST / HTTP/1.1|Host: a|Connection: Upgrade, Transfer-Encoding|Upgrade: h2c|Transfer-Encoding: chunked||1|x|0||");

    assertThat(rig.accept().until("|0||")).doesNotContain("h2c").endsWith("chunked||1|x|0||");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "200 Fine|Cache-Control: public, max-age=31536000000|Content-Length: 1|Connection: close||x",
        "200 OK|Cache-Control: public|Date: Thu, 01 Jan 2026 00:00:00 GMT|Expires: 0|Connection: close||x",
        "200 OK|Content-Disposition: attachment; filename=Ã¤|Connection: close||x",
        "204 No Content|Connection: close||",
        "304 Not Modified|ETag: a|Connection: close||",
        "103 Early Hints|Link: </a>||HTTP/1.1 200 OK|Connection: close||x",
        "200 OK|Trailer: Sum|transfer-encoding: chunked|Connection: close||1|x|0|Sum: 1||"
      })
  void anAnswerPassesUnchanged(String answer) throws IOException {
    assertThat(rig.exchange(GET, "HTTP/1.1 " + answer)).isEqualTo("HTTP/1.1 " + answer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 9|Connection: close||x",
        "transfer-encoding: chunked|Connection: close||1|x|"
      })
  void aCutAnswerStaysCut(String answer) throws IOException {
    assertThat(rig.exchange(GET, "HTTP/1.1 200 OK|" + answer)).endsWith(answer);
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP/1.0 404 , 404",
    "HTTP/1.1 503, 503",
    "SSH-2.0-OpenSSH_9, 502",
    "HTTP/2 200, 502",
    "'HTTP/1.1 200 OK|Transfer-Encoding: gzip, chunked', 502",
    "HTTP/1.1 20, 502",
    "HTTP/1.1 2000, 502"
  })
  void anAnswerNeedsAStatusAndAKnownCoding(String line, int status) throws IOException {
    assertThat(rig.exchange(GET, line + "|A: b||")).startsWith("HTTP/1.1 " + status);
  }

  @Test
  void theAnswerToHeadKeepsItsLength() throws IOException {
    assertThat(rig.exchange("HEAD / HTTP/1.1|Host: a||", "HTTP/1.1 200 OK|Content-Length: 9||"))
        .endsWith("Content-Length: 9|Connection: close||");
  }

  @Test
  void theFinalAnswerFollowsAnyInterimOne() throws IOException {
    assertThat(rig.exchange(GET, "HTTP/1.1 102 Processing||HTTP/1.1 200 OK||x"))
        .isEqualTo("HTTP/1.1 100 Continue||HTTP/1.1 200 OK|Connection: close||x");
  }

  @Test
  void theOriginDecidesWhetherAnUploadContinues() throws IOException {
    var request = "PUT / HTTP/1.1|Host: a|Expect: 100-continue|Content-Length: 1||";
    assertThat(rig.exchange(request, "HTTP/1.1 401 No||")).startsWith("HTTP/1.1 401");

    var client = rig.send(request);
    var origin = rig.accept();
    assertThat(origin.head()).contains("Expect: 100-continue");
    origin.write("HTTP/1.1 100 Continue||");
    assertThat(client.head()).isEqualTo("HTTP/1.1 100 Continue||");
    client.write("x");
    assertThat(origin.until("x")).isEqualTo("x");
  }

  @Test
  void anOriginThatRefusesAnUploadAndClosesIsHeard() throws IOException {
    var client = rig.send("PUT / HTTP/1.1|Host: a|Content-Length: 99999999||");
    try (var origin = rig.accept()) {
      awaitStall(client.flood(64));
      origin.write("HTTP/1.1 413 No|Content-Length: 5||large");
    }

    assertThat(client.until("large")).startsWith("HTTP/1.1 413");
  }

  @Test
  void aRefusedUpgradeKeepsItsAnswer() throws IOException {
    assertThat(rig.exchange(UPGRADE, "HTTP/1.1 403 No|Content-Length: 3||why")).endsWith("||why");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        GET + "; 200 OK",
        "GET / HTTP/1.0|Host: a|Connection: keep-alive||; 200 OK",
        UPGRADE + "; 101 Switching|Upgrade: websocket"
      })
  void aSlowClientSlowsTheOriginAndGetsEverything(String request, String answer)
      throws IOException {
    var client = rig.send(request);
    var origin = rig.accept();
    origin.head();
    origin.write("HTTP/1.1 " + answer + "||");
    assertThat(client.head()).doesNotContain("keep-alive");

    awaitStall(origin.flood(64));

    assertThat(client.socket().getInputStream().transferTo(OutputStream.nullOutputStream()))
        .isEqualTo(64 << 20);
  }

  private static void awaitStall(AtomicInteger written) {
    var before = new AtomicInteger(-1);
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(300))
        .until(() -> written.get() > 0 && before.getAndSet(written.get()) == written.get());
    assertThat(written).hasValueLessThan(48);
  }
}
