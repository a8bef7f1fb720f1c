package network.mandala.tenant.api.exec;

import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** How many characters a terminal shows. */
public record TerminalSize(
    @Min(1) @Max(TerminalSize.LARGEST) int columns, @Min(1) @Max(TerminalSize.LARGEST) int rows) {
  static final int LARGEST = 10_000;

  public TerminalSize {
    if (columns < 1 || columns > LARGEST || rows < 1 || rows > LARGEST) {
      throw new IllegalArgumentException(
          "a terminal must have 1 to %d columns and rows, not %d and %d"
              .formatted(LARGEST, columns, rows));
    }
  }
}
