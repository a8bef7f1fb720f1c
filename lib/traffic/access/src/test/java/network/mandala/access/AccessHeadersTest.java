package network.mandala.access;

import static network.mandala.access.Requests.request;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessHeadersTest {
  private static final String STATE = "0123456789abcdef0123456789abcdef";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Mandala-Caller         | token:a       |
          MANDALA_CALLER         | token:a       |
          mandala.paid.satoshis  | 5             |
          X-BSV-Auth-Signature   | a             |
          x_bsv_payment          | a             |
          X-Original-URL         | /dear         |
          Authorization          | Bearer mt_a   |
          Authorization          | Token mc_a    |
          Authorization          | mk_a          |
          Authorization          | Bearer ghmt_a | Bearer ghmt_a
          X-Mandala-Theme        | dark          | dark
          Cookie                 | __Host-mandala-access=a                       |
          Cookie                 | a=1;mandala-access=b; mandala-access-state=c; d=2 | a=1; d=2
          Cookie                 | mandala-pod=a | mandala-pod=a
          """)
  void theAgentGetsNoCredentialAndNoForgedHeader(String name, String value, String passed) {
    assertThat(AccessHeaders.toAgent(name, value).orElse(null)).isEqualTo(passed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Mandala-Receipt                 | a                                | false
          x-bsv-payment-satoshis-required | 9000                             | false
          x-bsv-mandala-receipt           | a                                | false
          x-bsv-auth-signature            | a                                | false
          Set-Cookie                      | __Host-mandala-access=a; Path=/  | false
          Set-Cookie                      | mandala-access-state =a          | false
          Set-Cookie                      | = mandala-access=a               | false
          Set-Cookie                      | session=mandala-access           | true
          x-bsv-topic                     | a                                | true
          """)
  void theAgentCannotSpeakForTheProxy(String name, String value, boolean reaches) {
    assertThat(AccessHeaders.reachesCaller(name, value)).isEqualTo(reaches);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Public, max-age=60, s-maxage=600   | private, max-age=60
          no-store                           | private, no-store
          private="set-cookie", max-age=5    | private, max-age=5
          """)
  void onlyTheCallerMayKeepAnAnswer(String ofAgent, String sent) {
    assertThat(AccessHeaders.privateCacheControl(List.of(ofAgent))).isEqualTo(sent);
  }

  @ParameterizedTest
  @CsvSource({
    "/a/b?c=d;e, /a/b?c=d;e",
    "//evil.example, /",
    "/\\evil.example, /",
    "'/\t/evil.example', /",
    "https://evil.example, /",
    "/.mandala/sign-in?code=a, /"
  })
  void aSignInReturnsOnlyToTheSameHost(String asked, String returnTo) {
    var set = SignInCookies.setBegun(request("GET /"), new SignInCookies.Begun(STATE, asked));

    var begun = SignInCookies.begun(request("GET / & cookie: " + set.split(";")[0]));

    assertThat(begun.orElseThrow().returnTo()).isEqualTo(returnTo);
  }

  @Test
  void withHttpsOnlyACookieThatNoOtherHostCanSetCounts() {
    var request = request("GET / & x-forwarded-proto: https & cookie: mandala-access=planted");

    assertThat(SignInCookies.session(request)).isEmpty();
    assertThat(SignInCookies.setSession(request, "a", 60))
        .isEqualTo("__Host-mandala-access=a; Max-Age=60; Path=/; HttpOnly; SameSite=Lax; Secure");
  }
}
