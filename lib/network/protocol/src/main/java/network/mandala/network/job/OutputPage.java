package network.mandala.network.job;

/**
 * A part of a job's output. Positions are in UTF-16 code units.
 *
 * @param totalLength of all output so far
 */
public record OutputPage(String text, int totalLength) {
  public static final OutputPage EMPTY = new OutputPage("", 0);

  /** Copies only the page, which does not end inside a character. */
  public static OutputPage of(String output, long offset, int maxLength) {
    int from = Math.clamp(offset, 0, output.length());
    int to = from + Math.min(maxLength, output.length() - from);
    if (to > from && to < output.length() && Character.isLowSurrogate(output.charAt(to))) {
      to--;
    }
    return new OutputPage(output.substring(from, to), output.length());
  }

  @Override
  public String toString() {
    return "OutputPage[%d of %d]".formatted(text.length(), totalLength);
  }
}
