package network.mandala.inference.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Section 3.8 of the older node's specification. */
class RelayListTest {
  private static final RelayList LIST = new RelayList(Map.of("https://a.example", 2.5));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "none",
      textBlock =
          """
          relay.damus.io                | wss://relay.damus.io/
          Relay.Damus.IO:443            | wss://relay.damus.io/
          relay.example:7777            | wss://relay.example:7777/
          https://rbr.bio               | wss://rbr.bio/
          http://rbr.bio:80/x?y=1       | ws://rbr.bio/x?y=1
          wss://rbr.bio/a/../b          | wss://rbr.bio/b
          wss://rbr.bio?y=1             | wss://rbr.bio/?y=1
          wss://bücher.example/         | wss://xn--bcher-kva.example/
          wss://[2001:DB8::1]:443       | wss://[2001:db8::1]/
          ftp://rbr.bio                 | none
          wss://user@rbr.bio            | none
          wss://                        | none
          wss://a b                     | none
          wss://rbr.bio:99999           | none
          """)
  void aRelayHasOneUrl(String given, String normal) {
    assertThat(RelayUrl.normal(given).orElse(null)).isEqualTo(normal);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[\"a.example\", \"wss://b.example\"]",
        "[{\"url\": \"a.example\"}, {\"url\": \"b.example\"}, {\"url\": 7}, {}, 7, null]",
        "{\"relays\": [\"a.example\", \"b.example\"]}",
        "{\"entries\": {\"a.example\": true, \"b.example\": {\"read\": true}, \"c.example\":"
            + " false}}",
        "{\"a.example\": {\"score\": 5}, \"b.example\": true}"
      })
  void listsHaveManyForms(String json) throws IOException {
    assertThat(LIST.parse(json.getBytes(UTF_8)))
        .extracting(Relay::url)
        .containsExactly("wss://a.example/", "wss://b.example/");
  }

  @ParameterizedTest
  @CsvSource({
    "{},                               7.5, 3.8",
    "{'score':0},                      3.5, 1.8",
    "{'score':3.'latencyMs':300},      4,   2",
    "{'score':20},                     22.5, 5",
    "{'score':1.'latencyMs':100000},   0,   0",
  })
  void theScoreCombinesListedScoreTrustAndLatency(String entry, double score, double priority)
      throws IOException {
    var json = "{\"a.example\":" + entry.replace('\'', '"').replace(".\"", ",\"") + "}";

    var relay = LIST.parse(json.getBytes(UTF_8)).getFirst();

    assertThat(relay.score()).isEqualTo(score);
    assertThat(relay.priority()).isEqualTo(priority);
  }

  @Test
  void theBestAreKeptEachOnce() throws IOException {
    var told =
        LIST.parse(
            """
            [{"url":"b.example","score":9,"tags":["x"],"lastSeenMs":5,"write":true},
             {"url":"c.example","score":7},
             {"url":"d.example","score":1},
             {"url":"e.example","score":6},
             {"url":"wss://b.example/","score":2,"tags":["y"],"lastSeenMs":3,"write":false}]
            """
                .getBytes(UTF_8));

    var best = RelayList.best(told, 2, 2);

    assertThat(best).extracting(Relay::url).containsExactly("wss://b.example/", "wss://c.example/");
    assertThat(best.getFirst())
        .isEqualTo(
            new Relay("wss://b.example/", true, false, 9, 4.5, java.util.Set.of("x", "y"), 0, 5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7", "no JSON", "[[[[[[[[[[[[[[[[[[[[[[[[", "\"relays\""})
  void whatIsNoListIsRefused(String text) {
    assertThatThrownBy(() -> LIST.parse(text.getBytes(UTF_8))).isInstanceOf(IOException.class);
  }

  /** Changed at random, always in the same way. */
  @Test
  void noBytesOfStrangersDoAnythingElse() {
    var random = new Random(7);
    var whole =
        "{\"relays\":[{\"url\":\"wss://a.example:80/x?y\",\"score\":1e3,\"tags\":[\"t\"],\"latencyMs\":-7},\"[::1]:5\",null]}"
            .getBytes(UTF_8);
    for (int i = 0; i < 50_000; i++) {
      var bytes = whole.clone();
      for (int changes = 1 + random.nextInt(6); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] =
            (byte)
                (random.nextBoolean()
                    ? random.nextInt(256)
                    : "{}[]\",:0e-.%/\\".charAt(random.nextInt(14)));
      }
      try {
        for (var relay : RelayList.best(LIST.parse(bytes), 0, 5)) {
          assertThat(RelayUrl.normal(relay.url())).contains(relay.url());
          assertThat(relay.score()).isFinite().isNotNegative();
        }
      } catch (IOException e) {
        assertThat(e).isNotNull();
      }
    }
  }
}
