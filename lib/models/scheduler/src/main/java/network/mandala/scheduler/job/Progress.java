package network.mandala.scheduler.job;

import java.nio.charset.StandardCharsets;
import java.util.List;
import network.mandala.identity.job.JobReceipt;

/**
 * The stored part of an unfinished session, from which it resumes.
 *
 * @param output of all closed windows
 * @param windows their receipts, in order
 */
public record Progress(String output, List<JobReceipt> windows) {
  public static final Progress NONE = new Progress("", List.of());

  // Members of a receipt.
  public static final String INPUT_TOKENS = "input_tokens";
  public static final String OUTPUT_TOKENS = "output_tokens";
  public static final String OUTPUT_BYTES = "output_bytes";
  public static final String COST = "cost_satoshis";
  public static final String HOLD = "payment_proof";

  public Progress {
    windows = List.copyOf(windows);
  }

  /**
   * Output is stored before its receipt. Drops any that has none, so that it is generated again.
   */
  public static Progress of(String output, List<JobReceipt> windows) {
    var bytes = output.getBytes(StandardCharsets.UTF_8);
    long end = sum(windows, OUTPUT_BYTES);
    return end > bytes.length
        ? NONE
        : new Progress(new String(bytes, 0, (int) end, StandardCharsets.UTF_8), windows);
  }

  public long outputTokens() {
    return sum(windows, OUTPUT_TOKENS);
  }

  public long inputTokens() {
    return sum(windows, INPUT_TOKENS);
  }

  public long satoshis() {
    return sum(windows, COST);
  }

  /** The cost of the last window, which must exist. */
  public long lastSatoshis() {
    return sum(List.of(windows.getLast()), COST);
  }

  public long lastHold() {
    return holdOf(windows.getLast());
  }

  /** The hold that a receipt names; 0 if the work was free. */
  public static long holdOf(JobReceipt receipt) {
    return Long.parseLong(String.valueOf(receipt.members().getOrDefault(HOLD, "0")));
  }

  private static long sum(List<JobReceipt> windows, String member) {
    return windows.stream()
        .mapToLong(
            window ->
                window.members().get(member) instanceof Number number ? number.longValue() : 0)
        .sum();
  }

  /** Keeps the output out of logs. */
  @Override
  public String toString() {
    return "Progress[" + windows.size() + " windows]";
  }
}
