package network.mandala.tenant.service.exec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mandala.tenant.api.exec.ExecEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExitNoticeTest {
  private static final String LINE = "\1mandala: exit code 137\n";

  private final ExitNotice notice = new ExitNotice();

  @Test
  void theLineIsTakenOutWhereverTheStreamIsSplit() {
    var errors = "a\1b\1" + LINE + "later";

    for (int split = 0; split <= errors.length(); split++) {
      var fresh = new ExitNotice();
      var passed = read(fresh, errors.substring(0, split)) + read(fresh, errors.substring(split));

      assertThat(passed).as("split at %d", split).isEqualTo("a\1b\1later");
      assertThat(fresh.hasArrived()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Password: ", "mandala: exit code 1\n", "\1mandala!", "\377\0"})
  void otherTextPassesAtOnce(String errors) {
    assertThat(read(notice, errors)).isEqualTo(errors);
    assertThat(notice.hasArrived()).isFalse();
  }

  @Test
  void whatOnlyBeganLikeTheLineComesBeforeTheEnd() {
    assertThat(read(notice, "x\1man")).isEqualTo("x");

    var events = notice.read(new ExecEvent.Ended(137));

    assertThat(text(events.subList(0, 1))).isEqualTo("\1man");
    assertThat(events).hasSize(2).endsWith(new ExecEvent.Ended(137));
  }

  @Test
  void successWithoutTheLineIsALostConnection() {
    assertThat(notice.read(new ExecEvent.Ended(0)))
        .singleElement()
        .isInstanceOf(ExecEvent.Lost.class);
  }

  @Test
  void aFailureThatKubernetesReportsAsSuccessKeepsItsExitCode() {
    read(notice, LINE);

    assertThat(notice.read(new ExecEvent.Ended(0))).containsExactly(new ExecEvent.Ended(137));
  }

  @Test
  void aLostConnectionStaysLostBecauseOutputMayBeMissing() {
    read(notice, "\1mandala: exit code 0\n");
    var lost = new ExecEvent.Lost("reset");

    assertThat(notice.read(lost)).containsExactly(lost);
  }

  private static String read(ExitNotice notice, String errors) {
    return text(notice.read(new ExecEvent.Errors(errors.getBytes(ISO_8859_1))));
  }

  private static String text(List<ExecEvent> events) {
    return events.stream()
        .map(event -> new String(((ExecEvent.Errors) event).bytes(), ISO_8859_1))
        .reduce("", String::concat);
  }
}
