package network.mandala.source.detect;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;

/** Amounts of memory, as the files of other hosts write them. */
public final class Memory {
  private static final long USUAL_MEBIBYTES = 512;
  private static final Pattern AMOUNT = Pattern.compile("(\\d{1,12}(?:\\.\\d+)?) ?([kmg]?)i?b?");

  private Memory() {}

  /**
   * Takes 512m, 1gb, or a number of bytes, and gives mebibytes. Only more than the default counts.
   */
  public static Optional<Found<Long>> limit(Found<String> amount) {
    return Optional.of(amount.map(Memory::mebibytes))
        .filter(limit -> limit.value() > USUAL_MEBIBYTES);
  }

  /** Zero if it is no amount. */
  public static long mebibytes(String amount) {
    var parts = AMOUNT.matcher(amount.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      return 0;
    }
    double unit = Math.pow(1024, List.of("", "k", "m", "g").indexOf(parts.group(2)) - 2);
    return (long) (Double.parseDouble(parts.group(1)) * unit);
  }
}
