package network.mandala.peer.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import network.mandala.network.job.Session;
import network.mandala.network.job.Usage;
import network.mandala.network.message.Receipt;
import network.mandala.scheduler.call.Transcript;
import org.junit.jupiter.api.Test;

class JobOutputTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final Transcript transcript = new Transcript("");

  @Test
  void aWindowClosesAtItsTokensOrItsTimeAndAllAddUpToTheJob() {
    var output = session(3);

    generate(output, "abcd", 0);
    generate(output, "e", 5);
    generate(output, "f", 6);
    var whole = output.close(START, START.plusSeconds(7));

    assertThat(output.windows())
        .extracting(Usage::outputsHash, Usage::inputTokens, Usage::outputTokens, Usage::satoshis)
        .containsExactly(
            tuple(Receipt.hashOf("abc"), 2L, 3L, 5L),
            tuple(Receipt.hashOf("de"), 0L, 2L, 3L),
            tuple(Receipt.hashOf("f"), 0L, 1L, 1L));
    assertThat(whole)
        .isEqualTo(new Usage(Receipt.hashOf("abcdef"), 2, 6, 9, START, START.plusSeconds(7), null));
  }

  @Test
  void windowsAreLimitedInNumberAndNeverCostMoreThanTheOffer() {
    var output = session(1);

    generate(output, "x".repeat(100), 0);
    var whole = output.close(START, START);

    assertThat(output.windows()).hasSize(JobOutput.MAX_WINDOWS);
    assertThat(output.windows().stream().mapToLong(Usage::outputTokens).sum()).isEqualTo(100);
    assertThat(output.windows().stream().mapToLong(Usage::satoshis).sum())
        .isEqualTo(whole.satoshis())
        .isEqualTo(15);
  }

  private static JobOutput session(int tokensPerWindow) {
    var output =
        new JobOutput(
            SomeJobs.request("a1", new Session("s", tokensPerWindow, 5, null, 0)), SomeJobs.RATES);
    output.beginCall(START);
    return output;
  }

  private void generate(JobOutput output, String letters, int second) {
    letters
        .chars()
        .forEach(
            letter -> {
              transcript.add(Character.toString(letter));
              output.advance(transcript, 2, START, START.plusSeconds(second));
            });
  }
}
