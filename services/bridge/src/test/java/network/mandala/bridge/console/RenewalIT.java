package network.mandala.bridge.console;

import static network.mandala.bridge.console.ConsoleClient.ORIGIN;
import static network.mandala.ledger.Fixtures.runSql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.bridge.limit.Rate;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.bridge.testing.RunningBridge.Person;
import network.mandala.crds.testing.ApiServer;
import network.mandala.http.Json;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.runtime.http.Refusal;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A browser has one session, however often it signs in, and can always end it. */
class RenewalIT {
  private static final String NEEDS_RECENT = "POST /v2/passkeys/challenges";
  private static final String REFUSED_KEY = WalletKey.parse("df".repeat(32)).publicKey().hex();

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @AutoClose private static RunningBridge bridge;
  private static ConsoleClient page;
  private static BrowserSessions sessions;

  @BeforeAll
  static void start() {
    bridge =
        RunningBridge.start(
            api, mysql, Map.of("CONSOLE_URL", ORIGIN, "REFUSED_KEYS", "['" + REFUSED_KEY + "']"));
    page = new ConsoleClient(bridge);
    sessions = new BrowserSessions(mysql.ledger().database(), Rate.UNLIMITED, Clock.systemUTC());
  }

  @ParameterizedTest
  @CsvSource({"d1, LINK", "d2, KEY", "d3, PASSKEY"})
  void confirmingKeepsTheSessionAndMakesItRecent(String key, SignIn.Method method)
      throws Exception {
    var person = bridge.stranger(key);
    var token = page.signIn(person);
    var device = addPasskey(token);
    age(person, Duration.ofMinutes(6));
    var before = sessions.verify(token);
    page.call(token, NEEDS_RECENT, Map.of(), 403);

    var renewed =
        switch (method) {
          case LINK -> page.renew(person, token);
          case KEY -> renewByKey(person, token);
          case PASSKEY -> renewByPasskey(device, token);
        };

    page.call(renewed, NEEDS_RECENT, Map.of(), 200);
    assertThat(browsers(renewed).findValuesAsText("id")).containsExactly("" + before.id());
    assertThat(sessions.verify(renewed).signedInAt()).isEqualTo(before.signedInAt());
    assertThat(sessions.use(before.id(), before.signedInAt())).isPresent();
  }

  @Test
  void aCopyOfTheEarlierTokenGainsNothingFromAConfirmation() {
    var person = bridge.stranger("d4");
    var first = page.signIn(person);
    var second = page.renew(person, first);

    var third = page.renew(person, second);

    page.call(first, "GET /v2/session", null, 401);
    page.call(second, "GET /v2/session", null, 401);
    assertThat(browsers(third)).hasSize(1);
  }

  @Test
  void aBrowserThatMissedTheAnswerStillRenewsAndEndsItsSession() {
    var person = bridge.stranger("d5");
    var known = page.renew(person, page.signIn(person));
    page.renew(person, known);

    var newest = page.renew(person, known);
    assertThat(browsers(newest)).hasSize(1);
    signOut(known);

    page.call(newest, "GET /v2/session", null, 401);
  }

  @Test
  void theTwelveHoursCountFromTheLastConfirmation() {
    var person = bridge.stranger("d6");
    var token = page.signIn(person);
    age(person, Duration.ofHours(11));
    var renewed = page.renew(person, token);

    age(person, Duration.ofHours(11));
    page.call(renewed, "GET /v2/session", null, 200);
    page.call(renewed, NEEDS_RECENT, Map.of(), 403);
    age(person, Duration.ofHours(1));

    page.call(renewed, "GET /v2/session", null, 401);
  }

  @Test
  void anExpiredOrEndedSessionDoesNotComeBack() {
    var person = bridge.stranger("d7");
    var token = page.signIn(person);
    age(person, Duration.ofHours(11));
    var expired = sessions.verify(token);
    age(person, Duration.ofHours(1));

    var next = page.renew(person, token);
    var ended = sessions.verify(next);
    signOut(next);
    var last = page.renew(person, next);

    assertThat(List.of(expired.id(), ended.id(), sessions.verify(last).id()))
        .doesNotHaveDuplicates();
    assertThat(browsers(last)).hasSize(1);
  }

  @Test
  void anotherKeyNeitherConfirmsNorEndsASession() {
    var person = bridge.stranger("d8");
    var other = bridge.stranger("d9");
    var token = page.signIn(person);
    age(person, Duration.ofMinutes(6));

    var ofOther = page.renew(other, token);

    assertThat(sessions.verify(ofOther).identity().hex()).isEqualTo(other.key());
    page.call(token, NEEDS_RECENT, Map.of(), 403);
    signOut(ofOther);
    page.call(token, "GET /v2/session", null, 200);
  }

  @Test
  void signingOutCanBeRepeatedAndSparesOtherBrowsers() {
    var person = bridge.stranger("da");
    var here = page.signIn(person);
    var elsewhere = page.signIn(person);

    signOut(here);
    signOut(here);
    signOut(".");
    page.call("", "POST /v2/sign-out", Map.of(), 400);

    page.call(here, "GET /v2/session", null, 401);
    page.call(elsewhere, "GET /v2/session", null, 200);
  }

  @Test
  void aSessionEndsWithEachPasskeyThatConfirmedIt() throws Exception {
    var person = bridge.stranger("db");
    var byLink = page.signIn(person);
    var lost = addPasskey(byLink);
    var removal = removalOfFirstPasskey(byLink);
    var kept = addPasskey(byLink);
    var confirmed = renewByPasskey(lost, renewByPasskey(lost, page.signIn(person)));
    confirmed = page.renew(person, renewByPasskey(kept, confirmed));
    var spared = renewByPasskey(kept, page.signIn(person));

    page.call(byLink, removal, null, 200);

    page.call(confirmed, "GET /v2/session", null, 401);
    page.call(spared, "GET /v2/session", null, 200);
    assertThat(browsers(byLink)).hasSize(2);
  }

  @Test
  void aPasskeyThatIsRemovedDuringItsSignInBeginsNoSession() {
    var key = bridge.stranger("dc").key();
    var signIn = new SignIn(SignIn.Method.PASSKEY, Long.MAX_VALUE, "", "");

    assertThatThrownBy(() -> sessions.begin(key, signIn)).isInstanceOf(Refusal.class);

    assertThat(sessions.of(key)).isEmpty();
  }

  @Test
  void aKeyThatTheProviderRefusesStillEndsItsSessionsAndPasskeys() {
    var signIn = new SignIn(SignIn.Method.KEY, null, "", "");
    var stolen = sessions.begin(REFUSED_KEY, signIn);
    var first = sessions.begin(REFUSED_KEY, signIn).token();
    var second = sessions.begin(REFUSED_KEY, signIn).token();
    page.call(first, "GET /v2/projects", null, 403);

    assertThat(browsers(first)).hasSize(3);
    page.call(first, "GET /v2/passkeys", null, 200);
    page.call(first, "DELETE /v2/passkeys/0", null, 404);
    page.call(first, "DELETE /v2/sessions/" + stolen.session().id(), null, 200);
    page.call(first, "DELETE /v2/session", null, 200);
    signOut(second);

    assertThat(sessions.of(REFUSED_KEY)).isEmpty();
  }

  private static String renewByKey(Person person, String token) {
    var client = person.client();
    var answer = client.send(client.post("/v2/sessions", Json.text(Map.of("renews", token))));
    assertThat(answer.status()).isEqualTo(201);
    return answer.body().get("token").asText();
  }

  private static String renewByPasskey(SoftwareAuthenticator device, String token)
      throws Exception {
    var challenge = page.call("", "POST /v2/sign-in/challenges", Map.of(), 200);
    var body = new HashMap<>(device.get(challenge));
    body.put("renews", token);
    return page.call("", "POST /v2/sign-in/passkey", body, 201).get("token").asText();
  }

  private static SoftwareAuthenticator addPasskey(String token) throws Exception {
    var device = new SoftwareAuthenticator(ORIGIN);
    var challenge = page.call(token, "POST /v2/passkeys/challenges", Map.of(), 200);
    page.call(token, "POST /v2/passkeys", device.create(challenge, "laptop"), 201);
    return device;
  }

  private static String removalOfFirstPasskey(String token) {
    return "DELETE /v2/passkeys/"
        + page.call(token, "GET /v2/passkeys", null, 200).at("/items/0/id").asText();
  }

  private static JsonNode browsers(String token) {
    return page.call(token, "GET /v2/sessions", null, 200).get("items");
  }

  private static void signOut(String token) {
    page.call("", "POST /v2/sign-out", Map.of("token", token), 200);
  }

  /** As if the person's browsers had been in use for this long. */
  private static void age(Person person, Duration time) {
    var sql =
        """
        update console_session set signed_in_at = signed_in_at - interval ? second,
          confirmed_at = confirmed_at - interval ? second where identity_key = ?
        """;
    runSql(mysql.ledger(), sql, time.toSeconds(), time.toSeconds(), person.key());
  }
}
