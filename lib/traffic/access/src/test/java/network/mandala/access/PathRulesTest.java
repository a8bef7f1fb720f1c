package network.mandala.access;

import static network.mandala.access.Requests.MEMBERS;
import static network.mandala.access.Requests.PRICED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.CallPrice;
import network.mandala.crds.agent.PathPrice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PathRulesTest {

  @ParameterizedTest
  @CsvSource({
    "/, /, 10",
    "/other, /, 10",
    "/hooks, /hooks, 0",
    "/hooks/, /hooks, 0",
    "/hooks/a/b.json, /hooks, 0",
    "/hooks/my%20caf%C3%A9+1, /hooks, 0",
    "/hooks/.well-known, /hooks, 0",
    "/hooksmore, /, 10",
    "/hooks/ask/x, /hooks/ask, 70",
    "/cheap/x, /cheap, 1",
    "/dear, /dear, 500",
    "/dear/docs, /dear/docs/, 0"
  })
  void theLongestEntryAppliesByWholeSegments(String path, String entry, long satoshis) {
    assertThat(PathRules.find(PRICED, path)).isEqualTo(new PathPrice(entry, satoshis));
  }

  @ParameterizedTest
  @CsvSource({
    "/DEAR, 500",
    "/%64ear, 500",
    "/dear., 500",
    "/dear%20/x, 500",
    "/%EF%BD%84ear, 500",
    "/de%C2%ADar, 500",
    "/dear/DOCS, 500",
    "/dear/%64ocs, 500",
    "/hooks/ASK, 70",
    "/hooks/a%C5%BF%E2%84%AA, 70",
    "/HOOKS, 10",
    "/%68ooks, 10",
    "/Cheap, 10"
  })
  void anotherSpellingCostsItsDearestReading(String path, long satoshis) {
    assertThat(PathRules.find(PRICED, path).satoshis()).isEqualTo(satoshis);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/hooks/../dear",
        "/hooks/..",
        "/hooks/./ask",
        "/hooks/%2e%2E/dear",
        "/hooks/.%2e/dear",
        "/hooks/..%2fdear",
        "/hooks%2F..%2Fdear",
        "/hooks/%252e%252e/dear",
        "/hooks/..\\dear",
        "/hooks/..%5Cdear",
        "/hooks/..;/dear",
        "/hooks/ask;x",
        "/hooks/ask%3Bx",
        "/hooks/ask%3Fx",
        "/hooks/ask%23x",
        "/hooks/ask%00",
        "/hooks/ask%0A",
        "/hooks/..%20/dear",
        "/hooks/%c0%ae%c0%ae/dear",
        "/hooks/%EF%BC%8E%EF%BC%8E/dear",
        "/hooks/x%EF%BC%8Fy",
        "/hooks/%u002e%u002e/dear",
        "/hooks/%",
        "/hooks/\u00c0\u00ae",
        "/hooks//ask",
        "/hooks//",
        "//hooks",
        "/dear/../hooks"
      })
  void aPathThatCouldLeadAnywhereIsNeverOpenAndCostsTheHighestPrice(String path) {
    assertThat(PathRules.find(PRICED, path)).isEqualTo(new PathPrice("/dear", 500L));
    assertThat(PathRules.find(MEMBERS, path).satoshis()).isPositive();
  }

  @Test
  void anEntryForTheRootReplacesTheDefault() {
    var policy =
        new AccessPolicy("demo", Access.PUBLIC, List.of("/"), new CallPrice(5L, List.of()));

    assertThat(PathRules.find(policy, "/a").satoshis()).isZero();
  }

  @Test
  void aPathThatIsBothOpenAndPricedCosts() {
    var price = new CallPrice(null, List.of(new PathPrice("/a/", 3L)));
    var policy = new AccessPolicy("demo", Access.PUBLIC, List.of("/a"), price);

    assertThat(PathRules.find(policy, "/a").satoshis()).isEqualTo(3);
    assertThat(PathRules.find(policy, "/b").satoshis()).isZero();
  }

  @Test
  void aFreeEntryOfAPriceListOpensNoAgentOfMembers() {
    var price = new CallPrice(0L, List.of(new PathPrice("/a", 0L)));
    var policy = new AccessPolicy("demo", Access.MEMBERS, List.of(), price);

    assertThat(PathRules.find(policy, "/a").satoshis()).isPositive();
  }
}
