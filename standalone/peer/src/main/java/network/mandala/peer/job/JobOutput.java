package network.mandala.peer.job;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mandala.identity.Sha256;
import network.mandala.inference.Rates;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Usage;
import network.mandala.scheduler.call.Checkpoints;
import network.mandala.scheduler.call.Transcript;
import network.mandala.scheduler.job.Outcome;

/**
 * A job's output and its price, in windows if it is a session. The text only grows, because the
 * payer reads it meanwhile: a call after a crash of the model continues it. Thread-safe.
 */
final class JobOutput implements Checkpoints {
  /** The last window takes whatever is left. Each one is a message to the whole network. */
  static final int MAX_WINDOWS = 64;

  private static final int DEFAULT_WINDOW_TOKENS = 256;
  private static final int DEFAULT_WINDOW_SECONDS = 10;

  private record Totals(
      int characters, long inputTokens, long outputTokens, long satoshis, Instant at) {}

  private final JobRequest request;
  private final Rates rates;
  private final List<Usage> windows = new ArrayList<>();

  private String text = "";
  private long inputTokens;
  private long outputTokens;

  // What earlier calls have generated.
  private String earlierText = "";
  private long earlierTokens;

  /** At the end of the last window; null before the first call. */
  private Totals closed;

  JobOutput(JobRequest request, Rates rates) {
    this.request = request;
    this.rates = rates;
  }

  synchronized void beginCall(Instant now) {
    earlierText = text;
    earlierTokens = outputTokens;
    if (closed == null) {
      closed = new Totals(0, 0, 0, 0, now);
    }
  }

  @Override
  public synchronized Optional<Outcome> advance(
      Transcript transcript, long promptTokens, Instant startedAt, Instant now) {
    text = earlierText + transcript.text();
    outputTokens = earlierTokens + transcript.tokens();
    if (earlierTokens == 0) {
      inputTokens = promptTokens;
    }
    if (request.session() != null && windows.size() + 1 < MAX_WINDOWS && isWindowFull(now)) {
      closeWindow(now);
    }
    return Optional.empty();
  }

  /** Replaces the estimates with the model's own counts, as far as they are not receipted. */
  @Override
  public synchronized Outcome.Delivered finish(Outcome.Delivered call) {
    if (earlierTokens == 0) {
      inputTokens = Math.max(closed.inputTokens(), call.inputTokens());
    }
    outputTokens = Math.max(outputTokens, earlierTokens + call.outputTokens());
    return call;
  }

  private boolean isWindowFull(Instant now) {
    var session = request.session();
    int tokens =
        session.maxTokensPerWindow() > 0 ? session.maxTokensPerWindow() : DEFAULT_WINDOW_TOKENS;
    int seconds = session.windowSeconds() > 0 ? session.windowSeconds() : DEFAULT_WINDOW_SECONDS;
    return outputTokens - closed.outputTokens() >= tokens
        || !now.isBefore(closed.at().plusSeconds(seconds));
  }

  /** Prices the totals, so that rounding up happens once and not in each window. */
  private void closeWindow(Instant now) {
    var totals = new Totals(text.length(), inputTokens, outputTokens, satoshis(), now);
    windows.add(
        new Usage(
            hash(text.substring(closed.characters())),
            totals.inputTokens() - closed.inputTokens(),
            totals.outputTokens() - closed.outputTokens(),
            totals.satoshis() - closed.satoshis(),
            closed.at(),
            now,
            null));
    closed = totals;
  }

  /** Closes the last window. Returns the usage of the whole job, which must have started. */
  synchronized Usage close(Instant startedAt, Instant now) {
    if (request.session() != null
        && (outputTokens > closed.outputTokens() || inputTokens > closed.inputTokens())) {
      closeWindow(now);
    }
    return new Usage(hash(text), inputTokens, outputTokens, satoshis(), startedAt, now, null);
  }

  private long satoshis() {
    return Math.min(
        request.maxSatoshis(), rates.satoshis(inputTokens, outputTokens, Duration.ZERO));
  }

  synchronized String text() {
    return text;
  }

  synchronized int tokensLeft() {
    return (int) Math.max(1, request.maxTokens() - outputTokens);
  }

  synchronized List<Usage> windows() {
    return List.copyOf(windows);
  }

  private static String hash(String output) {
    return HexFormat.of().formatHex(Sha256.of(output.getBytes(StandardCharsets.UTF_8)));
  }
}
