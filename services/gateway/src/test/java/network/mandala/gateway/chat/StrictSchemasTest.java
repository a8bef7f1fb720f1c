package network.mandala.gateway.chat;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import network.mandala.gateway.testing.Calls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class StrictSchemasTest {
  private final AtomicLong nanos = new AtomicLong();
  private final Logger log = (Logger) LoggerFactory.getLogger(StrictSchemas.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  @BeforeEach
  void listen() {
    lines.start();
    log.addAppender(lines);
  }

  @AfterEach
  void stopListening() {
    log.detachAppender(lines);
  }

  @Test
  void aPauseOfTheGatewayDoesNotFailARightAnswer() {
    long afterPause = Duration.ofSeconds(4).toNanos();

    assertThat(checkManyKeywords(() -> nanos.getAndSet(afterPause))).isEmpty();
  }

  @Test
  void aFewThousandSlowKeywordsEndTheCheck() {
    long each = Duration.ofMillis(10).toNanos();

    assertThat(checkManyKeywords(() -> nanos.addAndGet(each)))
        .hasValue("takes too much work to check against this schema");
  }

  @Test
  void aFaultOfTheLibraryIsLoggedWithoutItsMessage() {
    var problem =
        checkManyKeywords(
            () -> {
              throw new NumberFormatException("secret");
            });

    assertThat(problem).hasValue("could not be checked against this schema");
    assertThat(lines.list).hasSize(1);
    assertThat(lines.list.getFirst().getThrowableProxy()).isNull();
    assertThat(lines.list.getFirst().getFormattedMessage())
        .contains("NumberFormatException", "com.networknt")
        .doesNotContain("secret");
  }

  @Test
  void aPatternThatTakesTooLongLogsNothing() {
    var schemas = new StrictSchemas(() -> nanos.addAndGet(Duration.ofSeconds(1).toNanos()));
    var schema = Calls.json("{\"additionalProperties\":{\"pattern\":\"b\"}}");
    var answer = Calls.json("{\"a\":\"" + "a".repeat(1000) + "\"}");

    assertThat(schemas.problem(schemas.compile(schema, "schema"), answer))
        .hasValue("takes too much work to check against this schema");
    assertThat(lines.list).isEmpty();
  }

  private static Optional<String> checkManyKeywords(LongSupplier nanoTime) {
    var schemas = new StrictSchemas(nanoTime);
    var schema = Calls.json("{\"allOf\":[" + "{\"minimum\":1},".repeat(2000) + "{}]}");
    return schemas.problem(schemas.compile(schema, "schema"), Calls.json("1"));
  }
}
