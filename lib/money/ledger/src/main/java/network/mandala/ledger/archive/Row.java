package network.mandala.ledger.archive;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;

/**
 * A row of any table, as text, so that an archive also keeps columns that were added later.
 *
 * @param values by column; binary ones in hexadecimal, and null as it is
 */
public record Row(Map<String, String> values) {
  public String text(String column) {
    return values.get(column);
  }

  public long number(String column) {
    return Long.parseLong(text(column));
  }

  public Instant time(String column) {
    return LocalDateTime.parse(text(column).replace(' ', 'T')).toInstant(ZoneOffset.UTC);
  }

  /** Whether this row has every value of the other. */
  public boolean includes(Row other) {
    return values.entrySet().containsAll(other.values.entrySet());
  }
}
