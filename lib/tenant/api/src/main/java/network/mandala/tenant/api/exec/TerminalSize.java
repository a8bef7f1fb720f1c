package network.mandala.tenant.api.exec;

/** How many characters a terminal shows. */
public record TerminalSize(int columns, int rows) {
  private static final int LARGEST = 10_000;

  public TerminalSize {
    if (columns < 1 || columns > LARGEST || rows < 1 || rows > LARGEST) {
      throw new IllegalArgumentException(
          "a terminal must have 1 to %d columns and rows, not %d and %d"
              .formatted(LARGEST, columns, rows));
    }
  }
}
