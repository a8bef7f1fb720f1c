package network.mandala.activator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.proxy.ProxyServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PaymentPageTest {

  private static final String ADDRESS = "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH";
  private static final String EVIL = "\"><script>alert('1')</script>\r\nSet-Cookie: a=b\r\n\r\n&";

  @Test
  void wordsOfOthersAreWordsOnly() throws IOException {
    var page = page("", new Unpaid(EVIL, "https://pay.example/" + EVIL, EVIL));

    assertThat(page.substring(0, page.indexOf("\r\n\r\n"))).doesNotContain("Set-Cookie");
    assertThat(body(page)).doesNotContain("<script", "alert('", "href=\"https://pay.example/\"");
    assertThat(body(page)).contains("&lt;script&gt;alert(&#39;1&#39;)", "&amp;");
  }

  @Test
  void asksForNoCoinsWhereOnlyPlayMoneyIsTaken() throws IOException {
    var unpaid =
        new Unpaid("demo", "", "", "play_money_" + "0a".repeat(12), "http://localhost:7777");

    assertThat(page("", unpaid)).contains("--play-money").doesNotContain("BSV", "<svg ");
  }

  @Test
  void showsTheAddressItsCodeAndTheCommand() throws IOException {
    var unpaid = new Unpaid("demo", "", "", ADDRESS, "https://bridge.example");
    var command = "mandala project topup demo --remote https://bridge.example";

    assertThat(page("", unpaid))
        .contains(QrCodeSvg.of(ADDRESS), command)
        .doesNotContain("bitcoin:");
    var problem = new ObjectMapper().readTree(body(page("Accept: application/json\r\n", unpaid)));
    assertThat(problem.get("topUpAddress").asText()).isEqualTo(ADDRESS);
    assertThat(problem.get("topUpCommand").asText()).isEqualTo(command);
  }

  @Test
  void showsNoAddressOrCommandThatIsNotPlain() throws IOException {
    assertThat(page("", new Unpaid("demo", "", "", EVIL, "https://b")))
        .doesNotContain("<svg", "topup");
    assertThat(page("", new Unpaid("demo", "", "", ADDRESS, "https://b; id")))
        .contains("<svg")
        .doesNotContain("topup");
  }

  @Test
  void programsGetAProblem() throws IOException {
    var page = page("Accept: application/json, */*\r\n", new Unpaid("demo", "https://p/", EVIL));

    var problem = new ObjectMapper().readTree(body(page));
    assertThat(problem.get("status").asInt()).isEqualTo(402);
    assertThat(problem.get("project").asText()).isEqualTo("demo");
    assertThat(problem.get("topUpUrl").asText()).isEqualTo("https://p/");
    assertThat(problem.get("detail").asText()).contains("used up its balance").endsWith(EVIL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"javascript:alert(1)", "data:text/html,x", "//evil.example", ""})
  void onlyALinkThatABrowserMayFollowIsOne(String url) throws IOException {
    assertThat(page("", new Unpaid("demo", url, ""))).doesNotContain("href");
    assertThat(page("Accept: application/json\r\n", new Unpaid("demo", url, "")))
        .doesNotContain("topUpUrl");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                                        | false",
        "Accept: */*                               | false",
        "Accept: text/html, application/json       | false",
        "Accept: application/json                  | true",
        "ACCEPT: application/problem+json          | true",
        "Accept: Application/JSON;q=0.9, */*;q=0.1 | true",
      })
  void whoTakesJsonGetsJson(String field, boolean json) throws IOException {
    assertThat(PaymentPage.wantsJson(field.replace("Accept: ", ""))).isEqualTo(json);
  }

  @Test
  void theLengthIsThatOfTheBytesAndHeadHasNone() throws IOException {
    var unpaid = new Unpaid("demo", "", "Zahlen Sie bitte \u20bf, schön!");
    var text = page("", unpaid);
    var length = body(text).getBytes(StandardCharsets.UTF_8).length;

    assertThat(text).contains("Content-Length: " + length + "\r\n", "\u20bf, schön!");
    assertThat(ask("HEAD", "", unpaid))
        .contains("Content-Length: " + length + "\r\n")
        .endsWith("\r\n\r\n");
  }

  @Test
  void theLeaseSaysWhetherThereIsMoney() {
    var lease = new LeaseBuilder().withNewMetadata().endMetadata().build();
    assertThat(Unpaid.of(lease)).isNull();

    lease.getMetadata().setAnnotations(Map.of(ObjectAnnotations.UNPAID, "demo"));
    assertThat(Unpaid.of(lease)).isEqualTo(new Unpaid("demo", "", ""));

    lease
        .getMetadata()
        .setAnnotations(
            Map.of(
                ObjectAnnotations.UNPAID,
                "demo",
                ObjectAnnotations.TOP_UP_URL,
                "https://p/",
                ObjectAnnotations.TOP_UP_TEXT,
                "Pay.",
                ObjectAnnotations.TOP_UP_ADDRESS,
                ADDRESS,
                ObjectAnnotations.TOP_UP_BRIDGE,
                "https://b"));
    assertThat(Unpaid.of(lease))
        .isEqualTo(new Unpaid("demo", "https://p/", "Pay.", ADDRESS, "https://b"));
  }

  @Test
  void aReachedLimitAsksForNoPayment() throws IOException {
    var lease =
        new LeaseBuilder()
            .withNewMetadata()
            .withAnnotations(
                Map.of(
                    ObjectAnnotations.UNPAID,
                    "demo",
                    ObjectAnnotations.LIMIT_REACHED,
                    AgentActivity.YES,
                    ObjectAnnotations.TOP_UP_URL,
                    "https://pay.example/"))
            .endMetadata()
            .build();

    for (var accept : List.of("", "Accept: application/json\r\n")) {
      assertThat(page(accept, Unpaid.of(lease)))
          .contains("402 Payment Required", "daily spending limit", "demo")
          .doesNotContain("balance", "pay.example");
    }
  }

  @Test
  void saysWhatHappenedAndThatTheDataIsKept() throws IOException {
    assertThat(page("", new Unpaid("demo", "", "")))
        .contains("has used up its balance", "Its data is kept");
  }

  private static String page(String fields, Unpaid unpaid) throws IOException {
    return ask("GET", fields, unpaid);
  }

  private static String body(String page) {
    return page.substring(page.indexOf("\r\n\r\n") + 4);
  }

  private static String ask(String method, String fields, Unpaid unpaid) throws IOException {
    try (var server = new ProxyServer(10, Duration.ZERO, Clock.systemUTC())) {
      int port =
          server.listen(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
              call ->
                  call.send(PaymentPage.answer(call.head().value("accept").orElse(""), unpaid)));
      try (var client = new WireClient(port)) {
        client.write(method + " / HTTP/1.1\r\nHost: a.example\r\n" + fields + "\r\n");
        return new String(client.in.readAllBytes(), StandardCharsets.UTF_8);
      }
    }
  }
}
