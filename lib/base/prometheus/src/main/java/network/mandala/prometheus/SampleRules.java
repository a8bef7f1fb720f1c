package network.mandala.prometheus;

/**
 * Which samples are accepted. NaN, infinite, negative, too large, duplicate and out-of-order
 * samples are dropped; the next sample of a counter makes up for them. A sample outside the time
 * range fails the query, because the server's clock is then unreliable.
 *
 * @param highest the largest plausible value
 * @param maxSeries limit of series in one response
 * @param allLabels false keeps only the labels that metering reads
 */
public record SampleRules(
    long fromMillis, long toMillis, double highest, int maxSeries, boolean allLabels) {

  public SampleRules(long fromMillis, long toMillis, double highest, int maxSeries) {
    this(fromMillis, toMillis, highest, maxSeries, false);
  }

  /** Why a sample was left out, as the value of a metric's label. */
  public enum Dropped {
    NOT_A_NUMBER("not_a_number"),
    INFINITE("infinite"),
    NEGATIVE("negative"),
    ABSURD("absurd"),
    DUPLICATE("duplicate"),
    OUT_OF_ORDER("out_of_order");

    private final String word;

    Dropped(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }
}
